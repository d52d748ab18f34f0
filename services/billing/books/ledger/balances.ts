/**
 * Keeps the daily and all-time balances of each building's ledger accounts, and updates them with every ledger entry.
 * Each balance is split over several documents (slots), so that concurrent postings to a busy account seldom conflict.
 */
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import { type Line, toAccountGroup } from "./accounts.ts";

export const BALANCES = "balances";
export const balances = declareCollection<BalanceDoc>(BALANCES);
export const SLOT_COUNT = 16;

export const pickSlot = (entryId: string): number =>
  Number.parseInt(entryId.slice(-4), 16) % SLOT_COUNT;

export interface BalanceDoc {
  /** The id has the form `{building}/{account}/{currency}/{day}/{slot}`. A repair has the slot `corrected`. */
  _id: string;
  buildingId: string;
  /** The ledger account. All per-person accounts are grouped under `receivable` and `payable`. */
  account: string;
  currency: string;
  /** The day whose postings this document sums, or `ALL_TIME` (an empty string) for the all-time balance. */
  day: string;
  amount: number;
}

/** The value of `day` in an all-time balance. It sorts before every date. */
export const ALL_TIME = "";

export interface PostedEntry {
  entry: { buildingId: string; currency: string };
  entryId: string;
  day: string;
  lines: readonly Line[];
}

/** Adds the amounts of ledger entries to the daily and all-time balances, in one bulk write. */
export async function addToBalances(
  tx: Pick<Tx<"billing">, "collection">,
  postedEntries: readonly PostedEntry[],
): Promise<void> {
  const sums = new Map<string, BalanceDoc>();
  for (const { entry, entryId, day: bookedOn, lines } of postedEntries) {
    const { buildingId, currency } = entry;
    const slot = pickSlot(entryId);
    for (const line of lines)
      for (const day of [ALL_TIME, bookedOn]) {
        const account = toAccountGroup(line.account);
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
    [...sums.values()].map(({ _id, amount, ...keyFields }) => ({
      updateOne: {
        filter: { _id },
        update: { $inc: { amount }, $setOnInsert: keyFields },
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
}
