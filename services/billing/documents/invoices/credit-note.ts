/** A credit note cancels all or part of an invoice, including its tax. This file does not access the database. */
import { getCurrencyDigits } from "#shared/formats/currency";
import { BASIS_POINTS, computeIncludedTax, splitByWeights } from "../basics/money.ts";
import { type InvoiceDoc, newDraft } from "./model.ts";
import { QUANTITY_ONE, type TaxSum } from "./tax.ts";

type EarlierNote = Pick<InvoiceDoc, "taxes">;

/**
 * Returns whether EN 16931 accepts a tax amount. It must differ from the tax on the net amount by less than one unit of
 * the currency (rule BR-CO-17).
 */
function isTaxTolerated({ net, tax, rate }: TaxSum, currency: string): boolean {
  const unit = 10 ** getCurrencyDigits(currency);
  const expected = Math.round((net * rate * 100) / BASIS_POINTS / unit);
  return Math.abs((tax * 100) / unit - expected) < 100;
}

/**
 * Splits a credited amount over the invoice's tax rates, in proportion to what is left of each. The tax is rounded on
 * the sum of all credit notes, so that they reverse exactly the invoice's tax. For example, €25 at 19 % contain €3.99,
 * and two halves reverse €2.00 and €1.99.
 */
function splitByTaxRate(
  { taxes, currency }: InvoiceDoc,
  earlierNotes: readonly EarlierNote[],
  amount: number,
): TaxSum[] {
  const sumEarlier = ({ category, rate }: TaxSum, field: "gross" | "tax"): number =>
    earlierNotes
      .flatMap((note) => note.taxes)
      .filter((earlier) => earlier.category === category && earlier.rate === rate)
      .reduce((sum, earlier) => sum + earlier[field], 0);
  const parts = splitByWeights(
    amount,
    taxes.map((charged) => Math.max(0, charged.gross - sumEarlier(charged, "gross"))),
  );
  return taxes.flatMap((charged, index) => {
    const gross = parts[index] ?? 0;
    if (gross === 0) return [];
    const withTax = (tax: number): TaxSum => ({
      ...charged,
      gross,
      net: gross - tax,
      tax,
    });
    const totalTax = computeIncludedTax(
      sumEarlier(charged, "gross") + gross,
      charged.rate,
    );
    const exact = withTax(
      Math.min(gross, Math.max(0, totalTax - sumEarlier(charged, "tax"))),
    );
    // In a currency without decimals, the difference of one minor unit can be more than the standard accepts.
    return isTaxTolerated(exact, currency)
      ? exact
      : withTax(computeIncludedTax(gross, charged.rate));
  });
}

export interface CreditNoteInput {
  id: string;
  amount: number;
  /** The reason for the credit note, which becomes the text of its lines. */
  text: string;
  /** An idempotency key that names what caused the credit note. */
  source?: string;
  /** The credit notes that the invoice already has. */
  earlierNotes?: readonly EarlierNote[] | undefined;
}

/** Drafts a credit note. The invoice that it corrects must already be issued. */
export function newCreditNote(
  invoice: InvoiceDoc,
  { id, amount, text, source, earlierNotes = [] }: CreditNoteInput,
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
  const taxes = splitByTaxRate(invoice, earlierNotes, amount);
  const lines = taxes.map(({ gross, net, rate, category }) => ({
    text,
    quantity: QUANTITY_ONE,
    unitPrice: gross,
    taxRate: rate,
    taxCategory: category,
    gross,
    net,
  }));
  const tax = taxes.reduce((sum, taxSum) => sum + taxSum.tax, 0);
  const draft = newDraft(
    id,
    { ...content, ...(source !== undefined && { source }), lines },
    now,
  );
  return {
    ...draft,
    lines,
    taxes,
    net: amount - tax,
    tax,
    kind: "credit_note",
    corrects: { id: invoice._id, number: number ?? "" },
  };
}
