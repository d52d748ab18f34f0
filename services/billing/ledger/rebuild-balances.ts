import type { Tx } from "#backbone";
import { balances } from "./balances.ts";
import { addedUp, keptBalances } from "./trial-balance.ts";

/**
 * Corrects each stored balance by its difference from the postings. Both are read from the transaction's snapshot, so an
 * entry posted meanwhile is no difference. Two rebuilds at once conflict, so only one of them corrects.
 */
export async function correctBalances(tx: Tx<"billing">, buildingId: string) {
  const { postings, balances: sums } = await addedUp(
    tx.db,
    { buildingId },
    { session: tx.session },
  );
  const kept = await keptBalances(tx.db, { buildingId }, { session: tx.session });
  const wrong = [...new Map([...kept, ...sums])]
    .map(([key, one]) => ({
      ...one,
      key,
      balance: sums.get(key)?.balance ?? 0,
      was: kept.get(key)?.balance ?? 0,
    }))
    .filter(({ balance, was }) => balance !== was);
  const corrections = wrong.map(({ key, balance, was, ...about }) => ({
    updateOne: {
      filter: { _id: `${key}/corrected` },
      update: { $inc: { amount: balance - was }, $setOnInsert: about },
      upsert: true,
    },
  }));
  if (corrections.length > 0) await balances(tx).bulkWrite(corrections);
  return { postings, corrected: wrong.map(({ key, day, ...correction }) => correction) };
}
