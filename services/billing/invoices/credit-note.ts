/** A credit note cancels all or part of an invoice, including its tax. Pure. */
import { split } from "../basics/money.ts";
import { type InvoiceDoc, type Line, newDraft } from "./model.ts";
import { WHOLE } from "./tax.ts";

/**
 * Splits the amount over the invoice's tax rates in proportion to their gross sums. The split is cumulative, so that
 * all credit notes together reverse exactly what was charged at each rate.
 */
function partsOf({ taxes, credited }: InvoiceDoc, amount: number): number[] {
  const weights = taxes.map(({ gross }) => gross);
  const before = split(credited, weights);
  const parts = split(credited + amount, weights).map(
    (part, index) => part - (before[index] ?? 0),
  );
  // With three or more rates, the largest remainder method can shrink one part by a minor unit as the sum grows.
  return parts.some((part) => part < 0) ? split(amount, weights) : parts;
}

const linesOf = (invoice: InvoiceDoc, amount: number, text: string): Line[] =>
  partsOf(invoice, amount).flatMap((unitPrice, index) => {
    const tax = invoice.taxes[index];
    if (!tax || unitPrice === 0) return [];
    return [
      { text, quantity: WHOLE, unitPrice, taxRate: tax.rate, taxCategory: tax.category },
    ];
  });

export interface Credit {
  id: string;
  amount: number;
  /** The reason, used as the text of its lines. */
  text: string;
  /** The idempotency key, which names what caused it. */
  source?: string;
}

/** Drafts a credit note. The invoice that it corrects must already be issued. */
export function newCreditNote(
  invoice: InvoiceDoc,
  { id, amount, text, source }: Credit,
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
  const about = {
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
    // A provider's invoice is also credited in the provider's name.
    ...(soldBy && { soldBy, note }),
  };
  const lines = linesOf(invoice, amount, text);
  const draft = newDraft(
    id,
    { ...about, ...(source !== undefined && { source }), lines },
    now,
  );
  return {
    ...draft,
    kind: "credit_note",
    corrects: { id: invoice._id, number: number ?? "" },
  };
}
