/**
 * A migration for reversals that release 1.0.0 booked on the day on which they were made, which left wrong balances on
 * the days since the mistake. Two new entries move each reversal to the day of the entry that it reverses, or to the
 * first open day. Closed periods can't change, so they only get a note.
 */

import { type Migration, WITHOUT_DEADLINE } from "#backbone/support";
import { choosePostingDays } from "../books/ledger/calendar.ts";
import { parseCause } from "../books/ledger/cause.ts";
import { lockCalendar, periods } from "../books/ledger/periods.ts";
import {
  type Entry,
  type LedgerWriter,
  POSTINGS,
  type PostingDoc,
  postEntries,
} from "../books/ledger/postings.ts";
import { inTransaction } from "./migration-transaction.ts";

/**
 * For each kind of reversal, the kinds of ledger entry that it can reverse. Both are given as the beginning of an
 * entry's `cause`.
 */
const REVERSIBLE_ENTRY_TYPES: Readonly<Record<string, readonly string[]>> = {
  "receipt.reversed": ["receipt.booked"],
  "repayment.reversed": ["repayment.booked"],
  "opening.reversed": ["opening.booked"],
  "transfer.released": [
    "transfer.matched",
    "transfer.repaid",
    "transfer.confirmed",
    "transfer.spent",
    "transfer.left",
  ],
};

/**
 * Builds a filter for ledger entries whose `cause` begins with one of the given types, such as `receipt.booked`. Each
 * type gets its own prefix regex, so that MongoDB can use the index on `cause`.
 */
const buildCauseFilter = (entryTypes: readonly string[], id = "") => ({
  $in: entryTypes.map(
    (entryType) => new RegExp(`^${entryType.replace(".", "\\.")}/${id}`),
  ),
});

/**
 * Moves a reversal in the ledger back to the date of the entry that it reverses. If that date is in a closed accounting
 * period, the reversal moves only to the first day after the closed periods.
 * @returns the last day of each closed period whose balances remain wrong
 */
async function redateReversal(tx: LedgerWriter, reversal: PostingDoc): Promise<string[]> {
  const { cause, buildingId, at, day, subject, currency, amount } = reversal;
  const { document, name, flat, text } = reversal;
  const postings = tx.collection<PostingDoc>(POSTINGS);
  const { step: entryType, id } = parseCause(cause);
  const original = await postings.findOne(
    {
      cause: buildCauseFilter(REVERSIBLE_ENTRY_TYPES[entryType] ?? [], id),
      at: { $lte: at },
    },
    { sort: { at: -1 } },
  );
  if (!original || original.day >= day) return [];
  if (await postings.findOne({ cause: `${cause}/redated` })) return [];

  if (choosePostingDays(original.day, await lockCalendar(tx, buildingId, 0)).day < day) {
    const lines = await postings.find({ cause }).toArray();
    const copyEntry = (suffix: string, sign: number, undoes: string): Entry => ({
      cause: `${cause}/${suffix}`,
      undoes,
      lines: lines.map((line) => ({ account: line.account, amount: sign * line.amount })),
      subject,
      currency,
      buildingId,
      caption: { document, name, flat, text },
    });
    await postEntries(tx, [
      copyEntry("misdated", -1, cause),
      copyEntry("redated", 1, original.cause),
    ]);
  }

  // Only periods that were closed after the reversal was made are affected. A period that was closed earlier could not
  // have included the reversal anyway.
  const affectedPeriods = {
    buildingId,
    createdAt: { $gte: at },
    until: { $gte: original.day },
    $or: [{ from: null }, { from: { $lt: day } }],
  };
  const note = {
    entryId: reversal.entryId,
    day: original.day,
    reversedOn: day,
    name,
    amount,
    currency,
  };
  await periods(tx).updateMany(affectedPeriods, { $addToSet: { misdated: note } });
  return (await periods(tx).find(affectedPeriods).toArray()).map(({ until }) => until);
}

export const redateReversals: Migration = async (db, logger) => {
  const reversals = db.collection<PostingDoc>(POSTINGS).find(
    {
      cause: buildCauseFilter(Object.keys(REVERSIBLE_ENTRY_TYPES)),
      // Select only the debit line of each entry, so that each reversal is processed once.
      amount: { $gt: 0 },
      undoes: { $exists: false },
      movedOn: { $exists: false },
    },
    WITHOUT_DEADLINE,
  );
  for await (const reversal of reversals)
    for (const until of await inTransaction(db, (tx) => redateReversal(tx, reversal)))
      logger.warn(
        `The closed period until ${until} of the building ${reversal.buildingId} has days that lack the reversal ${reversal.entryId}. GET /buildings/{id}/periods lists it.`,
      );
};
