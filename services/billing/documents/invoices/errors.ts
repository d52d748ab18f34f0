import { at, conflict, failure, invalid, notFound } from "#backbone/basics";
import { type Money, toDecimalString } from "#shared/money";

const formatMoney = (money: Money): string =>
  `${toDecimalString(money)} ${money.currency}`;

export const NotDraftError = conflict(
  "INVOICE_ISSUED",
  (status: string, number: string | null) =>
    number === null
      ? `The draft is ${status}; nothing changes it any more.`
      : `The invoice was issued as ${number} and can't be changed. Correct it with a credit note.`,
);
export const NotIssuedError = conflict(
  "INVOICE_NOT_ISSUED",
  "Only an invoice that was issued can be paid or credited. Issue the draft first.",
);
export const NothingToPayError = conflict(
  "INVOICE_PAID",
  "Nothing is left to pay of this invoice.",
);
export const CreditAboveRestError = conflict(
  "CREDIT_ABOVE_REST",
  (requested: Money, rest: Money) =>
    `A credit note of ${formatMoney(requested)} is above what is left of the invoice: ${formatMoney(rest)}.`,
  (_requested, { amount }) => ({ rest: amount }),
);
export const RefundNeededError = conflict(
  "REFUND_NEEDED",
  (paymentId: string) =>
    `A credit note on a job's invoice would give the payer nothing. Refund the payment ${paymentId} instead, which issues the credit note. If the bank has taken the payment back, write the debt off.`,
);
export const EmptyInvoiceError = invalid(
  "INVOICE_EMPTY",
  "The lines come to nothing. An invoice is about at least one minor unit of its currency.",
  at("/lines", "must add up to at least 1 minor unit"),
);
export const AmountTooLargeError = invalid(
  "AMOUNT_TOO_LARGE",
  (total: number, maximum: number) =>
    `The lines add up to ${total} minor units; an invoice takes at most ${maximum}. Write several.`,
  (_total, maximum) => at("/lines", `must add up to at most ${maximum} minor units`),
);

const TAX_PROBLEMS = {
  rate: "must be S with a rate above 0, or one of Z, E, AE, O with the rate 0",
  buyer: "can't be AE (reverse charge): the payer has no tax id",
  vat: "can't be AE (reverse charge): the payer's tax id is no VAT id, such as DE123456789",
  mix: "can't be O (outside of the scope of tax) beside lines of another category",
} as const;

/** The tax category of an invoice line is not allowed. `line` is the line's zero-based index. */
export const TaxCategoryError = invalid(
  "TAX_CATEGORY",
  (line: number, problem: keyof typeof TAX_PROBLEMS) =>
    `The tax category of line ${line + 1} ${TAX_PROBLEMS[problem]}.`,
  (line, problem) => at(`/lines/${line}/taxCategory`, TAX_PROBLEMS[problem]),
);
export const TaxRateError = invalid(
  "TAX_RATE",
  "Category S has a tax rate above 0, all others the rate 0. Send taxRate and taxCategory together.",
  at("/taxCategory", "does not fit the tax rate"),
);
export const BuyerMissingError = invalid(
  "BUYER_MISSING",
  "Say whom the invoice is for: payerId of somebody with an account, or buyer with name and address.",
  at("/buyer", "is required where there is no payerId"),
);
export const PayerUnknownError = invalid(
  "PAYER_UNKNOWN",
  "Nobody with this payerId lives, has lived or works in the building. Give their name and address instead.",
  (path: string = "/payerId") => at(path, "is no account of the building"),
);
export const PeriodBackwardsError = invalid(
  "PERIOD_BACKWARDS",
  "The period ends before it begins.",
  at("/period/to", "must not be before from"),
);
export const CurrencyFixedError = conflict(
  "CURRENCY_FIXED",
  (currency: string) =>
    `The building has issued invoices in ${currency}; its currency can't be changed any more.`,
);
export const CurrencyMissingError = conflict(
  "BILLING_CURRENCY_MISSING",
  "The building has no currency yet. Set it in the billing settings.",
);
export const IbanInvalidError = invalid(
  "IBAN_INVALID",
  "This is no IBAN: a sign is missing or wrong. Copy it from a statement of the account.",
  at("/iban", "must be a valid IBAN"),
);
export const NotElectronicError = conflict(
  "INVOICE_NOT_ELECTRONIC",
  "This invoice has no XML: its seller had not told country or tax id when it was issued, or its currency has three digits behind the point. Its PDF is there.",
);
/** The link was altered or has expired, or the user who got the link is not the invoice's payer any more. */
export const LinkInvalidError = notFound(
  "LINK_INVALID",
  "This link has ended, or was not copied whole. Log in to see the invoice.",
);

/** The payment's invoice is still being created. Only jobs throw this, and they are retried. */
export const InvoiceComingError = failure("INVOICE_COMING");
