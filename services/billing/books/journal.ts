/** The journal export for accountants: one row per account of an entry. Pure. */
import { DateTime } from "luxon";
import { decimal } from "#shared/money";
import { groupOf } from "../accounts.ts";
import type { PostingDoc } from "../ledger.ts";

export const MAX_LINES = 50_000;

/** An invoice that an entry is about. */
export interface Document {
  number: string;
  name: string;
}

export const journalRow = (
  { at, cause, account, amount, currency, entryId }: PostingDoc,
  document: Document | undefined,
  timeZone: string,
) => ({
  day: DateTime.fromJSDate(at, { zone: timeZone }).toISODate(),
  document: document?.number ?? "",
  name: document?.name ?? "",
  /** `invoice.issued`, `payment.succeeded` */
  what: cause.split("/", 1)[0] ?? "",
  // The account type, without the id of the person or building.
  account: groupOf(account).split(":", 1)[0] ?? "",
  debit: amount > 0 ? decimal({ amount, currency }) : "",
  credit: amount < 0 ? decimal({ amount: -amount, currency }) : "",
  currency,
  entry: entryId,
});
