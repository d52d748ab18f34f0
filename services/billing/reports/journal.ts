/** The journal export for accountants: one row per account of an entry. Pure. */

import { decimal } from "#shared/money";
import { parseCause } from "../ledger/cause.ts";
import type { PostingDoc } from "../ledger/postings.ts";

export const MAX_LINES = 50_000;

export function journalRow(
  posting: PostingDoc,
  accountNumbers: Readonly<Record<string, string>>,
) {
  const { day, movedOn, cause, amount, currency, subject } = posting;
  // Without the id of the person or building. Tax accounts have a rate, and a clearing account may be `connected`.
  const [account = "", , variant] = posting.account.split(":");
  return {
    day,
    document: posting.document,
    name: posting.name,
    /** `invoice.issued`, `payment.succeeded` */
    what: parseCause(cause).step,
    account,
    debit: amount > 0 ? decimal({ amount, currency }) : "",
    credit: amount < 0 ? decimal({ amount: -amount, currency }) : "",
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
