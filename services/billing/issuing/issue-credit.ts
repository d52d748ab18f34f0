/** Takes back all or part of issued invoices. */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { newCreditNote } from "../invoices/credit-note.ts";
import type { InvoiceDoc } from "../invoices/model.ts";
import { matchFees } from "../invoices/reminder-fee.ts";
import { findSettings, invoices } from "../invoices/repository.ts";
import { closeBook } from "../payers/close.ts";
import { openBook } from "../payers/open.ts";
import { issueAll } from "./issue.ts";
import { draftReversal, isRefund } from "./refunds.ts";

interface Crediting {
  reason: string;
  /** Of each invoice. Default: all that is not credited yet. */
  amount?: number;
  /** It should never have been charged. Then an invoice that is cancelled takes its reminder fees with it. */
  isMistake?: boolean;
}

/**
 * @param stored of one building and one series of numbers
 * @returns their credit notes, and an invoice for each refund among them @throws NotIssuedError, CreditAboveRestError
 */
export async function issueCredits(
  tx: Tx<"billing">,
  stored: readonly InvoiceDoc[],
  crediting: Crediting,
): Promise<InvoiceDoc[]> {
  const isReversible = (one: InvoiceDoc): boolean =>
    isRefund(one) &&
    one.status === "issued" &&
    (crediting.amount ?? one.total) === one.total;
  return [
    ...(await creditInvoices(
      tx,
      stored.filter((one) => !isReversible(one)),
      crediting,
    )),
    ...(await reverseRefunds(tx, stored.filter(isReversible), crediting)),
  ];
}

async function reverseRefunds(
  tx: Tx<"billing">,
  refunds: readonly InvoiceDoc[],
  crediting: Crediting,
): Promise<InvoiceDoc[]> {
  if (!refunds[0]) return [];
  const settings = await findSettings(tx, refunds[0].buildingId);
  await invoices(tx).updateMany(
    { _id: { $in: refunds.map(({ _id }) => _id) } },
    { $set: { status: "void", updatedAt: tx.now }, $inc: { version: 1 } },
  );
  const drafts = refunds.map((one) => draftReversal(one, settings, crediting, tx.now));
  return issueAll(tx, { settings, kind: "invoice", drafts });
}

async function creditInvoices(
  tx: Tx<"billing">,
  stored: readonly InvoiceDoc[],
  { reason, amount: part, isMistake }: Crediting,
): Promise<InvoiceDoc[]> {
  if (!stored[0]) return [];
  const book = await openBook(tx, stored);
  const drafts = stored.map(({ _id }) => {
    const invoice = book.invoices.get(_id);
    const amount = part ?? Math.max(1, invoice.total - invoice.credited);
    book.credit(_id, amount);
    const note = newCreditNote(invoice, { id: newId(), amount, text: reason }, tx.now);
    return { ...note, ...(isMistake && { isMistake }) };
  });
  await closeBook(tx, book);
  const settings = await findSettings(tx, stored[0].buildingId);
  const notes = await issueAll(tx, { settings, kind: "credit_note", drafts });
  if (isMistake) {
    const cancelled = stored.filter(
      ({ _id }) => book.invoices.get(_id).status === "void",
    );
    await issueCredits(tx, await findReminderFees(tx, cancelled), { reason, isMistake });
  }
  return notes;
}

async function findReminderFees(
  tx: Tx<"billing">,
  credited: readonly InvoiceDoc[],
): Promise<InvoiceDoc[]> {
  const $or = credited.flatMap(({ _id, reminders }) =>
    reminders > 0 ? matchFees(_id) : [],
  );
  if ($or.length === 0) return [];
  return invoices(tx)
    .find({ $or, status: { $ne: "void" } })
    .toArray();
}
