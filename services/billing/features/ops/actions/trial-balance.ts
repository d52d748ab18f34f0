import { implement } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { BALANCES } from "../../../books/ledger/balances.ts";
import { POSTINGS } from "../../../books/ledger/postings.ts";
import { correctBalances } from "../../../books/ledger/rebuild-balances.ts";
import { findImbalances, loadTrialBalance } from "../../../books/ledger/trial-balance.ts";

export const trialBalance = implement(
  "billing.trialBalance",
  async ({ params, store }) => {
    const lines = await readSnapshot(store.db, (db) =>
      loadTrialBalance(db, params.buildingId, params.date),
    );
    return { lines, balanced: findImbalances(lines).length === 0 };
  },
);

/**
 * Recalculates the stored account balances from the ledger's postings. Each building has its own transaction, because
 * MongoDB aborts a transaction after a minute.
 */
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
