import type { Tx } from "#backbone";
import { implement } from "#shared/domain/implement";
import { BALANCES, type BalanceDoc } from "../balances.ts";
import { POSTINGS } from "../ledger.ts";
import { addedUp, balancesOf, imbalanceOf, keptBalances } from "./balance.ts";

export const trialBalance = implement(
  "billing.trialBalance",
  async ({ params, store }) => {
    const lines = await balancesOf(store.db, params.buildingId, params.date);
    return { lines, balanced: imbalanceOf(lines).length === 0 };
  },
);

/** Each building has its own transaction, because MongoDB ends a transaction after a minute. */
export const rebuildBalances = implement(
  "billing.rebuildBalances",
  async ({ deps, correlationId }) => {
    const store = deps.storeWithoutKey({ correlationId });
    const buildingIds: string[][] = await Promise.all(
      [POSTINGS, BALANCES].map((name) =>
        store.db.collection(name).distinct("buildingId"),
      ),
    );
    const results = [];
    for (const buildingId of new Set(buildingIds.flat()))
      results.push(await store.inTransaction((tx) => correctBalances(tx, buildingId)));
    return {
      postings: results.reduce((sum, { postings }) => sum + postings, 0),
      corrected: results.flatMap(({ corrected }) => corrected),
    };
  },
);

/**
 * Corrects each stored balance by its difference from the postings. Both are read from the transaction's snapshot, so an
 * entry posted meanwhile is no difference. Two rebuilds at once conflict, so only one of them corrects.
 */
export async function correctBalances(tx: Tx<"billing">, buildingId: string) {
  const { postings, balances } = await addedUp(
    tx.db,
    { buildingId },
    { session: tx.session },
  );
  const kept = await keptBalances(tx.db, { buildingId }, { session: tx.session });
  const wrong = [...new Map([...kept, ...balances])]
    .map(([key, one]) => ({
      ...one,
      key,
      balance: balances.get(key)?.balance ?? 0,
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
  if (corrections.length > 0)
    await tx.collection<BalanceDoc>(BALANCES).bulkWrite(corrections);
  return { postings, corrected: wrong.map(({ key, day, ...correction }) => correction) };
}
