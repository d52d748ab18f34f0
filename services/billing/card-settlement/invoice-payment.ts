/** Issues an invoice, already paid, for a successful payment. For a marketplace job, this happens on completion. */
import { type JobKind, type JobTools, type Settle, type Tx, untilDone } from "#backbone";
import { newId } from "#backbone/basics";
import type { PaymentDoc } from "../card-payments/model.ts";
import { payments, refunds } from "../card-payments/repository.ts";
import { loadOrCreateSettings } from "../invoices/load-settings.ts";
import { applyPayment, type InvoiceDoc, newDraft } from "../invoices/model.ts";
import { invoiceWords } from "../invoices/pdf/words.ts";
import { invoices } from "../invoices/repository.ts";
import type { SettingsDoc } from "../invoices/settings.ts";
import { issueAll, issuingGroup } from "../issuing/issue.ts";
import { loadUnpaidReturnAmount } from "../payers/sales.ts";
import { reopenAsReturned } from "./payer-items.ts";
import { linesOf, type Sale, saleOfBooking, saleOfJob } from "./sale.ts";

const KIND = "invoice-payment";

export interface PaymentJob {
  paymentId: string;
}

/** The idempotency key that ensures one invoice per payment. */
export const sourceOfPayment = (paymentId: string): string => `payment/${paymentId}`;
export const invoiceJob = (paymentId: string) => ({
  kind: KIND,
  key: paymentId,
  data: { paymentId },
});

async function saleOf(
  { call }: JobTools<"billing">,
  { subject, payerId, amount }: PaymentDoc,
  settings: SettingsDoc,
): Promise<Sale> {
  const payer =
    payerId === null ? undefined : await call("iam.userExists", { userId: payerId });
  const name = payer?.displayName || invoiceWords(settings.language).formerResident;
  const { id } = subject;
  return subject.type === "quote"
    ? saleOfJob(await call("marketplace.receipt", { id }), name, settings)
    : saleOfBooking(await call("booking.receipt", { id }), amount, name, settings);
}

export const invoicePayment: JobKind<"billing", PaymentJob> = {
  kind: KIND,
  async run({ data: { paymentId } }, tools): Promise<Settle<"billing">> {
    const { db } = tools.store;
    const payment = await payments(db).findOne({ _id: paymentId });
    if (!payment) return async () => {};
    const settings = await loadOrCreateSettings(
      { db, call: tools.call, now: tools.deps.clock() },
      payment.buildingId,
    );
    const sale = await saleOf(tools, payment, settings);
    // This commits separately from the job; the invoice's `source` makes a retry idempotent.
    const issued = (tx: Tx<"billing">) => issuePaid(tx, payment._id, settings, sale);
    await tools.store.inTransaction(issued, issuingGroup(payment.buildingId));
    return async () => {};
  },
  ...untilDone,
};

async function issuePaid(
  tx: Tx<"billing">,
  paymentId: string,
  settings: SettingsDoc,
  { lines, ...sale }: Sale,
): Promise<void> {
  const source = sourceOfPayment(paymentId);
  const payment = await payments(tx).findOne({ _id: paymentId });
  if (!payment) return;
  const left = payment.amount - payment.refundedAmount;
  // The payment was fully refunded meanwhile, for example after an expired hold, so nothing was sold.
  if (left === 0) return;
  if (await invoices(tx).findOne({ source }, { projection: { _id: 1 } })) return;
  const found = await refunds(tx)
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
      refundIds: found.map(({ _id }) => _id),
      language: settings.language,
      lines: linesOf({ lines }, left),
      paymentDays: null,
    },
    tx.now,
  );
  const kept =
    left - (payment.returnedAmount ? await loadUnpaidReturnAmount(tx, paymentId) : 0);
  const settle = (invoice: InvoiceDoc) => applyPayment(invoice, kept, tx.now);
  const [issued] = await issueAll(tx, {
    settings,
    kind: "invoice",
    drafts: [draft],
    settle,
  });
  if (issued && payment.returnedAmount) await reopenAsReturned(tx, issued, paymentId);
}
