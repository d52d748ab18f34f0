/** A credit note cancels all or part of an invoice, including its tax. This file does not access the database. */
import { splitByWeights } from "../basics/money.ts";
import { type InvoiceDoc, type Line, newDraft } from "./model.ts";
import { QUANTITY_ONE } from "./tax.ts";

/**
 * Splits a credited amount over the invoice's tax rates in proportion to their gross sums. Earlier credit notes are
 * taken into account, so that all credit notes together reverse exactly what was charged at each rate.
 */
function splitByTaxRate({ taxes, credited }: InvoiceDoc, amount: number): number[] {
  const weights = taxes.map(({ gross }) => gross);
  const earlierParts = splitByWeights(credited, weights);
  const parts = splitByWeights(credited + amount, weights).map(
    (part, index) => part - (earlierParts[index] ?? 0),
  );
  // With three or more tax rates, rounding can make a part negative. In that case, the amount is split without regard
  // to earlier credit notes.
  return parts.some((part) => part < 0) ? splitByWeights(amount, weights) : parts;
}

const buildCreditLines = (invoice: InvoiceDoc, amount: number, text: string): Line[] =>
  splitByTaxRate(invoice, amount).flatMap((unitPrice, index) => {
    const tax = invoice.taxes[index];
    if (!tax || unitPrice === 0) return [];
    return [
      {
        text,
        quantity: QUANTITY_ONE,
        unitPrice,
        taxRate: tax.rate,
        taxCategory: tax.category,
      },
    ];
  });

export interface CreditNoteInput {
  id: string;
  amount: number;
  /** The reason for the credit note, which becomes the text of its lines. */
  text: string;
  /** An idempotency key that names what caused the credit note. */
  source?: string;
}

/** Drafts a credit note. The invoice that it corrects must already be issued. */
export function newCreditNote(
  invoice: InvoiceDoc,
  { id, amount, text, source }: CreditNoteInput,
  now: Date,
): InvoiceDoc {
  const {
    buildingId,
    payerId,
    account,
    subject,
    currency,
    language,
    seller,
    buyer,
    number,
    soldBy,
    note,
    accountId,
  } = invoice;
  const content = {
    buildingId,
    payerId,
    account,
    subject,
    currency,
    language,
    seller,
    buyer,
    paymentDays: null,
    ...(accountId && { accountId }),
    // If the invoice was issued in a service provider's name, so is its credit note.
    ...(soldBy && { soldBy, note }),
  };
  const lines = buildCreditLines(invoice, amount, text);
  const draft = newDraft(
    id,
    { ...content, ...(source !== undefined && { source }), lines },
    now,
  );
  return {
    ...draft,
    kind: "credit_note",
    corrects: { id: invoice._id, number: number ?? "" },
  };
}
