/**
 * Charges the fee for a reminder with a separate invoice, because the overdue invoice is already issued and can't
 * change.
 */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { excerpt, newId } from "#backbone/basics";
import { issueAll, issuingGroup } from "../../books/issuing/issue.ts";
import { type InvoiceDoc, newDraft } from "../../documents/invoices/model.ts";
import { invoiceWords } from "../../documents/invoices/pdf/words.ts";
import {
  buildFeeSource,
  FEE_KIND,
  type ReminderFee,
} from "../../documents/invoices/reminder-fee.ts";
import { findSettings, invoices } from "../../documents/invoices/repository.ts";
import { toSeller } from "../../documents/invoices/settings.ts";
import { QUANTITY_ONE } from "../../documents/invoices/tax.ts";

/**
 * The number of characters after which the list of invoice numbers in a fee's text is cut, so that the text fits into
 * an invoice line.
 */
const MAX_NUMBERS_LENGTH = 240;

export const chargeReminder: JobKind<"billing", ReminderFee> = {
  kind: FEE_KIND,
  async run({ data }, { store }): Promise<Settle<"billing">> {
    // Issuing uses its own transaction; the invoice's `source` makes a retry idempotent.
    await store.inTransaction(
      (tx) => issueFeeInvoice(tx, data),
      issuingGroup(data.buildingId),
    );
    return async () => {};
  },
  ...untilDone,
};

async function issueFeeInvoice(
  tx: Tx<"billing">,
  { invoiceId, invoiceIds, buildingId, level, amount }: ReminderFee,
): Promise<void> {
  const source = buildFeeSource(invoiceId, level);
  const overdueInvoice = await invoices(tx).findOne({ _id: invoiceId });
  if (!overdueInvoice || overdueInvoice.status === "void") return;
  if (await invoices(tx).findOne({ source }, { projection: { _id: 1 } })) return;
  const settings = await findSettings(tx, buildingId);
  const { payerId, account, accountId, currency, buyer } = overdueInvoice;
  const remindedInvoices = await invoices(tx)
    .find({ _id: { $in: invoiceIds } }, { projection: { number: 1 }, sort: { _id: 1 } })
    .toArray();
  const invoiceNumbers = excerpt(
    remindedInvoices.map(({ number }) => number).join(", "),
    MAX_NUMBERS_LENGTH,
  );
  const { language, paymentDays } = settings;
  const text = invoiceWords(language).reminderFee({ level, invoice: invoiceNumbers });
  const draft = newDraft(
    newId(),
    {
      buildingId,
      payerId,
      account,
      ...(accountId && { accountId }),
      source,
      feeOf: { invoiceIds, remindedAt: overdueInvoice.remindedAt ?? tx.now },
      currency,
      language,
      buyer,
      paymentDays,
      seller: toSeller(settings),
      // Compensation for a late payment is not subject to VAT.
      lines: [
        { text, quantity: QUANTITY_ONE, unitPrice: amount, taxRate: 0, taxCategory: "O" },
      ],
    },
    tx.now,
  );
  await issueAll(tx, { settings, kind: "invoice", drafts: [draft] });
}

/**
 * Charges a reminder fee again after a credit note has cancelled it. The new invoice is booked on the same day as that
 * credit note, or on the first open day if that day is closed.
 */
export async function chargeAgain(tx: Tx<"billing">, fee: InvoiceDoc): Promise<void> {
  const { buildingId, payerId, account, accountId, currency, language, buyer, lines } =
    fee;
  const settings = await findSettings(tx, buildingId);
  const creditNote = await invoices(tx).findOne(
    { "subject.id": fee._id, kind: "credit_note" },
    { sort: { _id: -1 } },
  );
  const draft = newDraft(
    newId(),
    {
      buildingId,
      payerId,
      account,
      currency,
      language,
      buyer,
      ...(accountId && { accountId }),
      lines: lines.map((line) => ({
        ...line,
        unitPrice: creditNote?.total ?? line.unitPrice,
      })),
      source: `${fee.source}/again`,
      ...(fee.feeOf && { feeOf: fee.feeOf }),
      bookedLike: `credit_note.issued/${creditNote?._id}`,
      paymentDays: settings.paymentDays,
      seller: toSeller(settings),
    },
    tx.now,
  );
  await issueAll(tx, { settings, kind: "invoice", drafts: [draft] });
}
