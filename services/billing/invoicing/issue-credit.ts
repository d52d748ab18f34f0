/** Takes back all or part of an issued invoice. */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { newCreditNote } from "./credit-note.ts";
import { issueAll } from "./issue.ts";
import { credit, type InvoiceDoc } from "./model.ts";
import { findSettings } from "./repository.ts";
import { saveSettled } from "./save-settled.ts";

/**
 * @param amount default: all that is not credited yet
 * @returns the credit note @throws NotIssuedError, CreditAboveRestError
 */
export async function issueCredit(
  tx: Tx<"billing">,
  invoice: InvoiceDoc,
  reason: string,
  amount = Math.max(1, invoice.total - invoice.credited),
): Promise<InvoiceDoc> {
  const after = credit(invoice, amount, tx.now);
  const settings = await findSettings(tx, invoice.buildingId);
  const note = newCreditNote(invoice, { id: newId(), amount, text: reason }, tx.now);
  await saveSettled(tx, after);
  const [issued] = await issueAll(tx, { settings, kind: "credit_note", drafts: [note] });
  return issued as InvoiceDoc;
}
