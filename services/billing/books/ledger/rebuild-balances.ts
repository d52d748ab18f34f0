import type { Tx } from "#backbone";
import { balances } from "./balances.ts";
import { computeBalancesFromPostings, loadStoredBalances } from "./trial-balance.ts";

/**
 * Recomputes a building's balances from its postings, and corrects each stored balance by the difference. Both are read
 * from the transaction's snapshot, so an entry that is posted meanwhile causes no difference. Two concurrent rebuilds
 * conflict, so only one of them applies the correction.
 */
export async function correctBalances(tx: Tx<"billing">, buildingId: string) {
  const { postings, balances: computedBalances } = await computeBalancesFromPostings(
    tx.db,
    { buildingId },
    { session: tx.session },
  );
  const storedBalances = await loadStoredBalances(
    tx.db,
    { buildingId },
    { session: tx.session },
  );
  const wrongBalances = [...new Map([...storedBalances, ...computedBalances])]
    .map(([key, dayBalance]) => ({
      ...dayBalance,
      key,
      balance: computedBalances.get(key)?.balance ?? 0,
      was: storedBalances.get(key)?.balance ?? 0,
    }))
    .filter(({ balance, was: storedBalance }) => balance !== storedBalance);
  const corrections = wrongBalances.map(
    ({ key, balance, was: storedBalance, ...keyFields }) => ({
      updateOne: {
        filter: { _id: `${key}/corrected` },
        update: { $inc: { amount: balance - storedBalance }, $setOnInsert: keyFields },
        upsert: true,
      },
    }),
  );
  if (corrections.length > 0) await balances(tx).bulkWrite(corrections);
  return {
    postings,
    corrected: wrongBalances.map(({ key, day, ...correction }) => correction),
  };
}
