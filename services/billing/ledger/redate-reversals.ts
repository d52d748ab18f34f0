/**
 * Release 1.0.0 booked a reversal on the day on which it was made, so the days since the mistake kept the wrong amount.
 * Two new entries move it to the day of its original, as far as the days are open. Closed periods get a note of it.
 */

import { type Migration, WITHOUT_DEADLINE } from "#backbone/support";
import { type Dated, dated } from "./calendar.ts";
import type { Caption } from "./captions.ts";
import { parseCause } from "./cause.ts";
import { inTransaction } from "./migration-transaction.ts";
import { holdCalendar, periods } from "./periods.ts";
import {
  type Entry,
  type LedgerWriter,
  POSTINGS,
  type PostingDoc,
  postEntries,
} from "./postings.ts";

type Posting = PostingDoc & Dated & Caption;

/** The steps that each kind of reversal takes back. */
const ORIGINALS: Readonly<Record<string, readonly string[]>> = {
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

/** One prefix each, so that the index of causes is used. */
const matchSteps = (steps: readonly string[], id = "") => ({
  $in: steps.map((step) => new RegExp(`^${step.replace(".", "\\.")}/${id}`)),
});

/** Moves one reversal. @returns the last days of the closed periods whose balances it has left wrong */
async function redate(tx: LedgerWriter, reversal: Posting): Promise<string[]> {
  const { cause, buildingId, at, day, subject, currency, amount } = reversal;
  const { document, name, flat, text } = reversal;
  const postings = tx.collection<Posting>(POSTINGS);
  const { step, id } = parseCause(cause);
  const original = await postings.findOne(
    { cause: matchSteps(ORIGINALS[step] ?? [], id), at: { $lte: at } },
    { sort: { at: -1 } },
  );
  if (!original || original.day >= day) return [];
  if (await postings.findOne({ cause: `${cause}/redated` })) return [];

  if (dated(original.day, await holdCalendar(tx, buildingId, 0)).day < day) {
    const lines = await postings.find({ cause }).toArray();
    const repeat = (suffix: string, sign: number, undoes: string): Entry => ({
      cause: `${cause}/${suffix}`,
      undoes,
      lines: lines.map((line) => ({ account: line.account, amount: sign * line.amount })),
      subject,
      currency,
      buildingId,
      caption: { document, name, flat, text },
    });
    await postEntries(tx, [
      repeat("misdated", -1, cause),
      repeat("redated", 1, original.cause),
    ]);
  }

  // A period that was closed before the reversal was made would not have had it anyway.
  const affected = {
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
  await periods(tx).updateMany(affected, { $addToSet: { misdated: note } });
  return (await periods(tx).find(affected).toArray()).map(({ until }) => until);
}

export const redateReversals: Migration = async (db, logger) => {
  const reversals = db.collection<Posting>(POSTINGS).find(
    {
      cause: matchSteps(Object.keys(ORIGINALS)),
      // One of the two lines of each entry.
      amount: { $gt: 0 },
      undoes: { $exists: false },
      movedOn: { $exists: false },
    },
    WITHOUT_DEADLINE,
  );
  for await (const reversal of reversals)
    for (const until of await inTransaction(db, (tx) => redate(tx, reversal)))
      logger.warn(
        `The closed period until ${until} of the building ${reversal.buildingId} has days that lack the reversal ${reversal.entryId}. GET /buildings/{id}/periods lists it.`,
      );
};
