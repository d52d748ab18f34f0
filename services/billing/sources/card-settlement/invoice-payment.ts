/**
 * Issues the invoice for a successful payment, and marks it as paid. A booking is invoiced right after its payment, and
 * a marketplace job when it has ended.
 */
import { type JobKind, type JobTools, type Settle, type Tx, untilDone } from "#backbone";
import { newId } from "#backbone/basics";
import { issueAll, issuingGroup } from "../../books/issuing/issue.ts";
import { loadUnpaidReturnAmount } from "../../books/payers/provider-invoices.ts";
import type { PaymentDoc } from "../../documents/card-payments/model.ts";
import { payments, refunds } from "../../documents/card-payments/repository.ts";
import { loadOrCreateSettings } from "../../documents/invoices/load-settings.ts";
import {
  applyPayment,
  type InvoiceDoc,
  newDraft,
} from "../../documents/invoices/model.ts";
import { invoiceWords } from "../../documents/invoices/pdf/words.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import type { SettingsDoc } from "../../documents/invoices/settings.ts";
import { moveReturnsToInvoice } from "./payer-items.ts";
import { buildBookingSale, buildInvoiceLines, buildJobSale, type Sale } from "./sale.ts";

const JOB_KIND = "invoice-payment";

export interface InvoiceJobData {
  paymentId: string;
}

/**
 * Returns the `source` of the invoice for a payment. It serves as an idempotency key, so that each payment gets only
 * one invoice.
 */
export const toInvoiceSource = (paymentId: string): string => `payment/${paymentId}`;
export const buildInvoiceJob = (paymentId: string) => ({
  kind: JOB_KIND,
  key: paymentId,
  data: { paymentId },
});

async function loadSale(
  { call }: JobTools<"billing">,
  { subject, payerId, amount }: PaymentDoc,
  settings: SettingsDoc,
): Promise<Sale> {
  const payer =
    payerId === null ? undefined : await call("iam.userExists", { userId: payerId });
  const name = payer?.displayName || invoiceWords(settings.language).formerResident;
  const { id } = subject;
  return subject.type === "quote"
    ? buildJobSale(await call("marketplace.receipt", { id }), name, settings)
    : buildBookingSale(await call("booking.receipt", { id }), amount, name, settings);
}

export const invoicePaymentJob: JobKind<"billing", InvoiceJobData> = {
  kind: JOB_KIND,
  async run({ data: { paymentId } }, tools): Promise<Settle<"billing">> {
    const { db } = tools.store;
    const payment = await payments(db).findOne({ _id: paymentId });
    if (!payment) return async () => {};
    const settings = await loadOrCreateSettings(
      { db, call: tools.call, now: tools.deps.clock() },
      payment.buildingId,
    );
    const sale = await loadSale(tools, payment, settings);
    // The invoice is issued in its own transaction, which commits before this background job is marked as done. If the
    // job is retried, it finds the invoice by its idempotency key (`source`) and issues no second one.
    const issueInvoice = (tx: Tx<"billing">) =>
      issuePaidInvoice(tx, payment._id, settings, sale);
    await tools.store.inTransaction(issueInvoice, issuingGroup(payment.buildingId));
    return async () => {};
  },
  ...untilDone,
};

async function issuePaidInvoice(
  tx: Tx<"billing">,
  paymentId: string,
  settings: SettingsDoc,
  { lines, ...sale }: Sale,
): Promise<void> {
  const source = toInvoiceSource(paymentId);
  const payment = await payments(tx).findOne({ _id: paymentId });
  if (!payment) return;
  const netAmount = payment.amount - payment.refundedAmount;
  // No invoice is issued if the payment has been fully refunded in the meantime, for example because it arrived after
  // the booking had expired.
  if (netAmount === 0) return;
  if (await invoices(tx).findOne({ source }, { projection: { _id: 1 } })) return;
  const existingRefunds = await refunds(tx)
    .find({ paymentId }, { projection: { _id: 1 } })
    .toArray();
  const { payerId, account, buildingId, subject, currency } = payment;
  const draft = newDraft(
    newId(),
    {
      buildingId,
      payerId,
      account,
      subject,
      source,
      currency,
      ...sale,
      refundIds: existingRefunds.map(({ _id }) => _id),
      language: settings.language,
      lines: buildInvoiceLines({ lines }, netAmount),
      paymentDays: null,
    },
    tx.now,
  );
  const paidAmount =
    netAmount -
    (payment.returnedAmount ? await loadUnpaidReturnAmount(tx, paymentId) : 0);
  const markAsPaid = (invoice: InvoiceDoc) => applyPayment(invoice, paidAmount, tx.now);
  const [issuedInvoice] = await issueAll(tx, {
    settings,
    kind: "invoice",
    drafts: [draft],
    applyPrepayment: markAsPaid,
  });
  if (issuedInvoice && payment.returnedAmount)
    await moveReturnsToInvoice(tx, issuedInvoice, paymentId);
}
