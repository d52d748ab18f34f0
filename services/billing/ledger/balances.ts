/**
 * Account balances per building, daily and all-time: a projection updated with every ledger entry. Each balance is
 * sharded over several documents, so that concurrent postings to a busy account don't contend for one.
 */
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { WITHOUT_DEADLINE } from "#backbone/support";
import { declareCollection } from "#shared/mongo/collection";
import { groupOf, type Line } from "./accounts.ts";

export const BALANCES = "balances";
export const balances = declareCollection<BalanceDoc>(BALANCES);
export const SLOTS = 16;

export const slotOf = (entryId: string): number =>
  Number.parseInt(entryId.slice(-4), 16) % SLOTS;

export interface BalanceDoc {
  /** `{building}/{account}/{currency}/{day}/{slot}` */
  _id: string;
  buildingId: string;
  /** Per-person accounts are grouped as `receivable` and `payable`. */
  account: string;
  currency: string;
  /** The day of the journal, or `ALWAYS` for the all-time balance. */
  day: string;
  amount: number;
}

/** The `day` of an all-time balance. It sorts before every date. */
export const ALWAYS = "";

export interface Posted {
  entry: { buildingId: string; currency: string };
  entryId: string;
  day: string;
  lines: readonly Line[];
}

/** Adds any number of entries in one bulk write. */
export async function addToBalances(
  tx: Pick<Tx<"billing">, "collection">,
  posted: readonly Posted[],
): Promise<void> {
  const sums = new Map<string, BalanceDoc>();
  for (const { entry, entryId, day: bookedOn, lines } of posted) {
    const { buildingId, currency } = entry;
    const slot = slotOf(entryId);
    for (const line of lines)
      for (const day of [ALWAYS, bookedOn]) {
        const account = groupOf(line.account);
        const _id = `${buildingId}/${account}/${currency}/${day}/${slot}`;
        const sum = sums.get(_id) ?? {
          _id,
          buildingId,
          account,
          currency,
          day,
          amount: 0,
        };
        sums.set(_id, { ...sum, amount: sum.amount + line.amount });
      }
  }
  await balances(tx).bulkWrite(
    [...sums.values()].map(({ _id, amount, ...about }) => ({
      updateOne: {
        filter: { _id },
        update: { $inc: { amount }, $setOnInsert: about },
        upsert: true,
      },
    })),
  );
}

export async function ensureBalanceIndexes(db: Db): Promise<void> {
  await balances(db).createIndexes([
    { key: { buildingId: 1, day: 1 } },
    { key: { day: 1 } },
  ]);
  if ((await balances(db).findOne({ day: ALWAYS })) === null)
    await balances(db).aggregate(SUMMED_UP, WITHOUT_DEADLINE).toArray();
}

/** Backfills all-time balances in a database that has only daily ones. */
const SUMMED_UP = [
  {
    $group: {
      _id: {
        $concat: ["$buildingId", "/", "$account", "/", "$currency", `/${ALWAYS}/earlier`],
      },
      buildingId: { $first: "$buildingId" },
      account: { $first: "$account" },
      currency: { $first: "$currency" },
      amount: { $sum: "$amount" },
    },
  },
  { $set: { day: ALWAYS } },
  { $merge: { into: BALANCES, whenMatched: "keepExisting" } },
];
