/**
 * Builds the rows of the journal export for accountants, with one row for each account of a ledger entry. The function
 * is pure.
 */

import { toDecimalString } from "#shared/money";
import { parseCause } from "../../books/ledger/cause.ts";
import type { PostingDoc } from "../../books/ledger/postings.ts";

export const MAX_JOURNAL_LINES = 50_000;

export function buildJournalRow(
  posting: PostingDoc,
  accountNumbers: Readonly<Record<string, string>>,
) {
  const { day, movedOn, cause, amount, currency, subject } = posting;
  // An account's name is `{type}:{owner}:{variant}`, and the export leaves out the owner. The variant is the rate of a
  // tax account, or `connected` for a building's own account at the payment provider.
  const [account = "", , variant] = posting.account.split(":");
  return {
    day,
    document: posting.document,
    name: posting.name,
    /** The type of the entry, such as `invoice.issued` or `payment.succeeded`. */
    what: parseCause(cause).step,
    account,
    debit: amount > 0 ? toDecimalString({ amount, currency }) : "",
    credit: amount < 0 ? toDecimalString({ amount: -amount, currency }) : "",
    currency,
    entry: posting.entryId,
    flat: posting.flat,
    text: posting.text,
    accountNumber:
      accountNumbers[`${account}:${variant}`] ?? accountNumbers[account] ?? "",
    movedOn: movedOn ?? day,
    late: movedOn === undefined ? "" : "yes",
    subject: `${subject.type}/${subject.id}`,
  };
}
