/**
 * The format-independent types of a parsed bank statement, and the helpers that all parsers share. The functions are
 * pure.
 */
import { lazy } from "#shared/flow/lazy";
import { findCurrencyProblem, getCurrencyDigits } from "#shared/formats/currency";

export type MessageType = "camt.052" | "camt.053" | "camt.054" | "mt940" | "csv";

/** The name and IBAN of a payment's other party, and the payment's text. */
export interface PaymentDetails {
  name: string | null;
  iban: string | null;
  /** The remittance information: the payer's text and any structured reference. */
  text: string;
}

/**
 * One line of the bank's statement, which may be a batch of several payments. All payments of a batch point to the same
 * `StatementLine` object.
 */
export interface StatementLine {
  /** The line's total in minor units. It is negative for a debit. */
  total: number;
  /** The bank's reference, or null if it gives none. */
  reference: string | null;
}

/** One payment into or out of the account. */
export interface Entry extends PaymentDetails {
  /** The day on which the bank has booked the payment. It is never null for a booked credit. */
  day: string | null;
  /** The amount in minor units. It is positive for a credit, and negative for a debit. */
  amount: number;
  currency: string;
  /** True if the bank has announced the payment, but has not booked it yet. */
  pending: boolean;
  /** True if this entry reverses or returns an earlier payment. */
  reversal: boolean;
  /** True if this entry is a batch of several payments whose individual amounts the file does not give. */
  unsplit: boolean;
  booking: StatementLine;
  /**
   * The values that are hashed into the transfer's key, by which later imports recognise the payment. Keys are stored,
   * so the way in which these values are parsed must not change, unless `known-transfers.ts` can pair the old reading
   * with the new. Otherwise, put improvements of the parsing into the other fields.
   */
  identity: IdentityFields;
}

export type IdentityFields = readonly [
  day: string,
  amount: number,
  currency: string,
  bankReference: string | null,
  name: string | null,
  iban: string | null,
  text: string,
];

/** One account's statement, or one page of it. */
export interface Statement {
  message: MessageType;
  /** The account as the bank writes it: an IBAN, an account number, or `bank/number`. */
  account: string;
  entries: Entry[];
  /** The opening and closing balance in minor units. It is null unless the statement gives both in the same currency. */
  balances: { opening: number; closing: number } | null;
  /** The booked balance with which the statement ends, and its day. Some files give it without an opening balance. */
  closing?: { day: string; amount: number };
  /** True if the statement's page number says that this is a second or later page. */
  continues: boolean;
}

export const sumAmounts = (entries: readonly { amount: number }[]): number =>
  entries.reduce((sum, { amount }) => sum + amount, 0);

/**
 * Returns whether the opening balance plus the booked entries equals the closing balance, or null if the statement has
 * no balances.
 */
export const isBalanced = ({ balances, entries }: Statement): boolean | null =>
  balances &&
  balances.opening + sumAmounts(entries.filter(({ pending }) => !pending)) ===
    balances.closing;

/** Matches the placeholders that banks write when a payment has no reference. */
const NO_REFERENCE = /^(?:NONREF|NOTPROVIDED|0*)$/i;
/** The number of characters after which a reference is cut. The file formats allow only 35. */
const MAX_REFERENCE_LENGTH = 100;

export const parseBankReference = (text: string | null | undefined): string | null =>
  text && !NO_REFERENCE.test(text) ? text.slice(0, MAX_REFERENCE_LENGTH) : null;

/**
 * Parses a day in the form YYYY-MM-DD. A day past the end of its month, such as 30 February, becomes the month's last
 * day, because banks calculate interest with 30 days in every month.
 * @returns undefined if the text is not a day
 */
export function parseBankDay(text: string): string | undefined {
  const [, year, month, date] =
    /^(\d{4})-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$/.exec(text) ?? [];
  if (!date) return undefined;
  const lastDate = new Date(Date.UTC(Number(year), Number(month), 0)).getUTCDate();
  return Number(date) > lastDate ? `${year}-${month}-${lastDate}` : text;
}

/**
 * Looks up the English names of currencies. It also knows withdrawn currencies such as DEM, so it is used to check
 * whether a code has ever been a currency.
 */
const currencyNames = lazy(
  () => new Intl.DisplayNames("en", { type: "currency", fallback: "none" }),
);

/**
 * Returns the number of decimals of a currency, or undefined for an unknown code. A withdrawn currency counts as having
 * 2, so that one old account in a file doesn't prevent the file's other accounts from being read.
 */
function countDecimals(currency: string): number | undefined {
  if (!findCurrencyProblem(currency)) return getCurrencyDigits(currency);
  return /^[A-Z]{3}$/.test(currency) && currencyNames().of(currency) ? 2 : undefined;
}

/**
 * Parses a decimal number into minor units without floating point arithmetic. For example, `12.5` EUR is 1250.
 * @returns undefined if the text is not a valid amount in that currency
 */
export function parseMinorUnits(value: string, currency: string): number | undefined {
  const withoutLeadingZeros = value.replace(/^0+(?=\d)/, "");
  const [, integerPart = "", fraction = ""] =
    /^(\d{1,13})(?:\.(\d+))?$/.exec(withoutLeadingZeros) ?? [];
  const digits = countDecimals(currency);
  if (integerPart === "" || digits === undefined) return undefined;
  const minorDigits = fraction.slice(0, digits).padEnd(digits, "0");
  return /^0*$/.test(fraction.slice(digits))
    ? Number(integerPart + minorDigits)
    : undefined;
}
