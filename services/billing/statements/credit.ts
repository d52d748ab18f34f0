/** The data common to all bank statement formats. Pure. */
import { exponentOf } from "#shared/formats/currency";

/** An incoming payment. */
export interface Credit {
  /** Day on which the bank has booked it. */
  day: string;
  /** Minor units. */
  amount: number;
  currency: string;
  /** The bank's reference for the entry, or null if it gives none. */
  bankReference: string | null;
  /** The payer's name. */
  name: string | null;
  iban: string | null;
  /** The remittance information: the payer's text and any structured reference. */
  text: string;
}

export interface Statement {
  iban: string;
  credits: Credit[];
  /** The number of debit entries, which are not stored. */
  debits: number;
}

/**
 * Parses a decimal into minor units without floating point: `12.5` EUR is 1250.
 * @returns undefined if it is not a valid amount in that currency
 */
export function minorOf(value: string, currency: string): number | undefined {
  const [, whole = "", part = ""] = /^(\d{1,13})(?:\.(\d+))?$/.exec(value) ?? [];
  if (whole === "") return undefined;
  try {
    const digits = exponentOf(currency);
    const kept = part.slice(0, digits).padEnd(digits, "0");
    return /^0*$/.test(part.slice(digits)) ? Number(whole + kept) : undefined;
  } catch {
    return undefined;
  }
}
