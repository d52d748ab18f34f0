/** Takes back all or part of an issued invoice. */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { closeBook } from "../payers/close.ts";
import { bookOf } from "../payers/open.ts";
import { newCreditNote } from "./credit-note.ts";
import { issueAll } from "./issue.ts";
import type { InvoiceDoc } from "./model.ts";
import { findSettings } from "./repository.ts";

/**
 * @param amount default: all that is not credited yet
 * @returns the credit note @throws NotIssuedError, CreditAboveRestError
 */
export async function issueCredit(
  tx: Tx<"billing">,
  stored: InvoiceDoc,
  reason: string,
  amount = Math.max(1, stored.total - stored.credited),
): Promise<InvoiceDoc> {
  const { book, invoice } = await bookOf(tx, stored);
  book.credit(invoice._id, amount);
  const settings = await findSettings(tx, invoice.buildingId);
  const note = newCreditNote(invoice, { id: newId(), amount, text: reason }, tx.now);
  await closeBook(tx, book);
  const [issued] = await issueAll(tx, { settings, kind: "credit_note", drafts: [note] });
  return issued as InvoiceDoc;
}
