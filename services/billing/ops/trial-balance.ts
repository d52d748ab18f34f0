import { implement } from "../../../mixins/domain/implement.ts";
import { BALANCES, type BalanceDoc } from "../balances.ts";
import { addedUp, balancesOf, imbalanceOf, keptBalances } from "./balance.ts";

export const trialBalance = implement(
  "billing.trialBalance",
  async ({ params, store }) => {
    const lines = await balancesOf(store.db, params.buildingId, params.date);
    return { lines, balanced: imbalanceOf(lines).length === 0 };
  },
);

/** Corrects each stored balance by its difference from the postings. The two are not read from one snapshot. */
export const rebuildBalances = implement("billing.rebuildBalances", async ({ store }) => {
  const { postings, balances } = await addedUp(store.db);
  const kept = await keptBalances(store.db);
  const corrected = [];
  for (const key of new Set([...balances.keys(), ...kept.keys()])) {
    const [is, was] = [balances.get(key), kept.get(key)];
    const one = is ?? was;
    const difference = (is?.balance ?? 0) - (was?.balance ?? 0);
    if (!one || difference === 0) continue;
    const { buildingId, account, currency, day } = one;
    await store.inTransaction(async (tx) => {
      const filter = { _id: `${buildingId}/${account}/${currency}/${day}/corrected` };
      const update = {
        $inc: { amount: difference },
        $setOnInsert: { buildingId, account, currency, day },
      };
      await tx
        .collection<BalanceDoc>(BALANCES)
        .updateOne(filter, update, { upsert: true });
    });
    corrected.push({
      buildingId,
      account,
      currency,
      balance: is?.balance ?? 0,
      was: was?.balance ?? 0,
    });
  }
  return { postings, corrected };
});
