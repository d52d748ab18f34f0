/** Issues credit notes, which cancel all or part of issued invoices. */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { newCreditNote } from "../../documents/invoices/credit-note.ts";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import { buildFeeFilter } from "../../documents/invoices/reminder-fee.ts";
import {
  findSettings,
  invoices,
  loadCreditNotes,
} from "../../documents/invoices/repository.ts";
import { commitAccountBook } from "../payers/commit-book.ts";
import { loadAccountBook } from "../payers/load-book.ts";
import { issueAll } from "./issue.ts";
import { draftReversal, isRefund } from "./refunds.ts";

interface CreditOptions {
  reason: string;
  /** The amount to credit of each invoice. The default is everything that is not credited yet. */
  amount?: number;
  /**
   * Whether the amount should never have been charged. If so, the reminder fees of a fully cancelled invoice are
   * credited too.
   */
  isMistake?: boolean;
}

/**
 * Cancels all or part of each invoice with a credit note. The list may also contain refunds that were imported from a
 * spreadsheet. Those are credit notes themselves, so each is cancelled with a new invoice instead.
 * @param storedInvoices must belong to one building and one series of numbers
 * @returns the new credit notes and invoices
 * @throws NotIssuedError, CreditAboveRestError
 */
export async function issueCredits(
  tx: Tx<"billing">,
  storedInvoices: readonly InvoiceDoc[],
  options: CreditOptions,
): Promise<InvoiceDoc[]> {
  const isReversible = (invoice: InvoiceDoc): boolean =>
    isRefund(invoice) &&
    invoice.status === "issued" &&
    (options.amount ?? invoice.total) === invoice.total;
  return [
    ...(await creditInvoices(
      tx,
      storedInvoices.filter((invoice) => !isReversible(invoice)),
      options,
    )),
    ...(await reverseRefunds(tx, storedInvoices.filter(isReversible), options)),
  ];
}

async function reverseRefunds(
  tx: Tx<"billing">,
  refunds: readonly InvoiceDoc[],
  options: CreditOptions,
): Promise<InvoiceDoc[]> {
  if (!refunds[0]) return [];
  const settings = await findSettings(tx, refunds[0].buildingId);
  await invoices(tx).updateMany(
    { _id: { $in: refunds.map(({ _id }) => _id) } },
    { $set: { status: "void", updatedAt: tx.now }, $inc: { version: 1 } },
  );
  const drafts = refunds.map((refund) =>
    draftReversal(refund, settings, options, tx.now),
  );
  return issueAll(tx, { settings, kind: "invoice", drafts });
}

async function creditInvoices(
  tx: Tx<"billing">,
  storedInvoices: readonly InvoiceDoc[],
  { reason, amount: requestedAmount, isMistake }: CreditOptions,
): Promise<InvoiceDoc[]> {
  if (!storedInvoices[0]) return [];
  const accountBook = await loadAccountBook(tx, storedInvoices);
  const notesByInvoice = await loadCreditNotes(tx, storedInvoices);
  const drafts = storedInvoices.map(({ _id }) => {
    const invoice = accountBook.invoices.get(_id);
    const amount = requestedAmount ?? Math.max(1, invoice.total - invoice.credited);
    accountBook.credit(_id, amount);
    const note = newCreditNote(
      invoice,
      { id: newId(), amount, text: reason, earlierNotes: notesByInvoice.get(_id) },
      tx.now,
    );
    return { ...note, ...(isMistake && { isMistake }) };
  });
  await commitAccountBook(tx, accountBook);
  const settings = await findSettings(tx, storedInvoices[0].buildingId);
  const notes = await issueAll(tx, { settings, kind: "credit_note", drafts });
  if (isMistake) {
    const cancelledInvoices = storedInvoices.filter(
      ({ _id }) => accountBook.invoices.get(_id).status === "void",
    );
    await issueCredits(tx, await findReminderFees(tx, cancelledInvoices), {
      reason,
      isMistake,
    });
  }
  return notes;
}

async function findReminderFees(
  tx: Tx<"billing">,
  creditedInvoices: readonly InvoiceDoc[],
): Promise<InvoiceDoc[]> {
  const $or = creditedInvoices.flatMap(({ _id, reminders }) =>
    reminders > 0 ? buildFeeFilter(_id) : [],
  );
  if ($or.length === 0) return [];
  return invoices(tx)
    .find({ $or, status: { $ne: "void" } })
    .toArray();
}
