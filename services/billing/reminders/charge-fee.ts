/** Charges the fee for a reminder, as an invoice of its own: the overdue invoice was issued and does not change. */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { excerpt, newId } from "#backbone/basics";
import { type InvoiceDoc, newDraft } from "../invoices/model.ts";
import { invoiceWords } from "../invoices/pdf/words.ts";
import {
  FEE_KIND,
  findFeeBasis,
  type ReminderFee,
  sourceOfFee,
} from "../invoices/reminder-fee.ts";
import { findSettings, invoices } from "../invoices/repository.ts";
import { sellerOf } from "../invoices/settings.ts";
import { WHOLE } from "../invoices/tax.ts";
import { issueAll, issuingGroup } from "../issuing/issue.ts";
import { upToDate } from "../payers/adopt.ts";

/** Characters, so that the text fits a line of an invoice. */
const MAX_NUMBERS = 240;

export const chargeReminder: JobKind<"billing", ReminderFee> = {
  kind: FEE_KIND,
  async run({ data }, { store }): Promise<Settle<"billing">> {
    // Issuing uses its own transaction; the invoice's `source` makes a retry idempotent.
    await store.inTransaction((tx) => charge(tx, data), issuingGroup(data.buildingId));
    return async () => {};
  },
  ...untilDone,
};

async function charge(
  tx: Tx<"billing">,
  { invoiceId, invoiceIds = [invoiceId], buildingId, level, amount }: ReminderFee,
): Promise<void> {
  const source = sourceOfFee(invoiceId, level);
  const late = await invoices(tx).findOne({ _id: invoiceId });
  if (!late || late.status === "void") return;
  if (await invoices(tx).findOne({ source }, { projection: { _id: 1 } })) return;
  const settings = await findSettings(tx, buildingId);
  const [{ accountId } = late] = await upToDate(tx, [late]);
  const { payerId, account, currency, buyer } = late;
  const all = await invoices(tx)
    .find({ _id: { $in: invoiceIds } }, { projection: { number: 1 }, sort: { _id: 1 } })
    .toArray();
  const invoice = excerpt(all.map(({ number }) => number).join(", "), MAX_NUMBERS);
  const { language, paymentDays } = settings;
  const text = invoiceWords(language).reminderFee({ level, invoice });
  const draft = newDraft(
    newId(),
    {
      buildingId,
      payerId,
      account,
      ...(accountId && { accountId }),
      source,
      feeOf: { invoiceIds, remindedAt: late.remindedAt ?? tx.now },
      currency,
      language,
      buyer,
      paymentDays,
      seller: sellerOf(settings),
      // Compensation for a late payment is not subject to VAT.
      lines: [{ text, quantity: WHOLE, unitPrice: amount, taxRate: 0, taxCategory: "O" }],
    },
    tx.now,
  );
  await issueAll(tx, { settings, kind: "invoice", drafts: [draft] });
}

/** Takes back the credit note of a fee, by a new invoice that is booked on the same day. */
export async function chargeAgain(tx: Tx<"billing">, fee: InvoiceDoc): Promise<void> {
  const { buildingId, payerId, account, accountId, currency, language, buyer, lines } =
    fee;
  const settings = await findSettings(tx, buildingId);
  const note = await invoices(tx).findOne(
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
      lines: lines.map((line) => ({ ...line, unitPrice: note?.total ?? line.unitPrice })),
      source: `${fee.source}/again`,
      feeOf: findFeeBasis(fee),
      bookedLike: `credit_note.issued/${note?._id}`,
      paymentDays: settings.paymentDays,
      seller: sellerOf(settings),
    },
    tx.now,
  );
  await issueAll(tx, { settings, kind: "invoice", drafts: [draft] });
}
