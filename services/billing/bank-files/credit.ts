/** Credits and debits as all bank statement formats have them. Pure. */
import { lazy } from "#shared/flow/lazy";
import { currencyFault, exponentOf } from "#shared/formats/currency";

export type Message = "camt.052" | "camt.053" | "camt.054" | "mt940" | "csv";

/** Who has paid or was paid, and what for. */
export interface Details {
  name: string | null;
  iban: string | null;
  /** The remittance information: the payer's text and any structured reference. */
  text: string;
}

/** One movement of the account. The payments of a batch share the same object. */
export interface Booking {
  /** Minor units, with their sign. */
  total: number;
  /** The bank's reference, or null if it gives none. */
  reference: string | null;
}

/** One payment into or out of the account. */
export interface Entry extends Details {
  /** Day on which the bank has booked it. Every booked credit has one. */
  day: string | null;
  /** Minor units: above 0 for a credit, below 0 for a debit. */
  amount: number;
  currency: string;
  /** The bank has announced it, and not booked it. */
  pending: boolean;
  /** It takes back or returns an earlier payment. */
  reversal: boolean;
  /** It stands for several payments whose amounts the file does not give. */
  unsplit: boolean;
  booking: Booking;
  /**
   * What a transfer's key is made of. Keys are stored, so these values must never be read in another way: a better
   * reading goes into the fields above.
   */
  identity: Identity;
}

export type Identity = readonly [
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
  message: Message;
  /** As the bank writes it: an IBAN, a number, or `bank/number`. */
  account: string;
  entries: Entry[];
  /** Minor units; null unless the statement has both, in one currency. */
  balances: { opening: number; closing: number } | null;
  /** The booked balance with which the statement ends, and its day. Some files give it without an opening balance. */
  closing?: { day: string; amount: number };
  /** It calls itself a second or later page. */
  continues: boolean;
}

export const sumOf = (entries: readonly { amount: number }[]): number =>
  entries.reduce((sum, { amount }) => sum + amount, 0);

/** Whether the booked entries lead from the opening to the closing balance; null without balances. */
export const addsUp = ({ balances, entries }: Statement): boolean | null =>
  balances &&
  balances.opening + sumOf(entries.filter(({ pending }) => !pending)) ===
    balances.closing;

/** Banks fill a reference that they lack with one of these. */
const NO_REFERENCE = /^(?:NONREF|NOTPROVIDED|0*)$/i;
/** Characters. The formats allow 35. */
const MAX_REFERENCE = 100;

export const referenceOrNull = (text: string | null | undefined): string | null =>
  text && !NO_REFERENCE.test(text) ? text.slice(0, MAX_REFERENCE) : null;

/**
 * Banks count interest with 30 days in every month, so a day past the end of its month means the last one.
 * @returns undefined for any other text that is no day
 */
export function dayOf(text: string): string | undefined {
  const [, year, month, date] =
    /^(\d{4})-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$/.exec(text) ?? [];
  if (!date) return undefined;
  const last = new Date(Date.UTC(Number(year), Number(month), 0)).getUTCDate();
  return Number(date) > last ? `${year}-${month}-${last}` : text;
}

/** Has the names of withdrawn currencies too. */
const names = lazy(
  () => new Intl.DisplayNames("en", { type: "currency", fallback: "none" }),
);

/** A withdrawn currency in one account must not keep a file's other accounts from being read. */
function digitsOf(currency: string): number | undefined {
  if (!currencyFault(currency)) return exponentOf(currency);
  return /^[A-Z]{3}$/.test(currency) && names().of(currency) ? 2 : undefined;
}

/**
 * Parses a decimal into minor units without floating point: `12.5` EUR is 1250.
 * @returns undefined if it is not a valid amount in that currency
 */
export function minorOf(value: string, currency: string): number | undefined {
  const unpadded = value.replace(/^0+(?=\d)/, "");
  const [, whole = "", part = ""] = /^(\d{1,13})(?:\.(\d+))?$/.exec(unpadded) ?? [];
  const digits = digitsOf(currency);
  if (whole === "" || digits === undefined) return undefined;
  const kept = part.slice(0, digits).padEnd(digits, "0");
  return /^0*$/.test(part.slice(digits)) ? Number(whole + kept) : undefined;
}
