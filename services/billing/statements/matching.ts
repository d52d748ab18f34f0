/** Matches a bank transfer to an invoice. Pure. */
import { type InvoiceDoc, restOf } from "../invoicing/model.ts";

export interface Candidates {
  /** Invoices whose reference appears in the transfer's text. */
  referenced: readonly InvoiceDoc[];
  /** Open invoices of whoever has paid from this account before. */
  ofPayer: readonly InvoiceDoc[];
}

export type Match = { invoice: InvoiceDoc; by: "reference" | "amount" };

/**
 * Matches by reference first, whatever the amount; an underpayment or overpayment shows on the invoice. Otherwise it
 * matches by a known IBAN and an amount that fits exactly one open invoice. The rest is left to a manager.
 */
export function matchOf(
  amount: number,
  { referenced, ofPayer }: Candidates,
): Match | undefined {
  const [named, ...others] = referenced;
  if (named && others.length === 0) return { invoice: named, by: "reference" };
  const fitting = (referenced.length > 0 ? referenced : ofPayer).filter(
    (invoice) => restOf(invoice) === amount,
  );
  const [invoice, ...more] = fitting;
  return invoice && more.length === 0
    ? { invoice, by: referenced.length > 0 ? "reference" : "amount" }
    : undefined;
}
