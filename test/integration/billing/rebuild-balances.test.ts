/** Tests rebuilding the ledger's balances from its postings while other transactions run. */
import { describe, expect, it } from "@jest/globals";
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { inTransaction } from "#backbone/operations";
import { createWorld } from "#harness/cluster";
import { createRegistry } from "#shared/domain/registry";
import { bank, revenue } from "../../../services/billing/books/ledger/accounts.ts";
import { BALANCES } from "../../../services/billing/books/ledger/balances.ts";
import {
  credit,
  debit,
  ensureLedgerIndexes,
  postEntries,
} from "../../../services/billing/books/ledger/postings.ts";
import { correctBalances } from "../../../services/billing/books/ledger/rebuild-balances.ts";
import { loadTrialBalance } from "../../../services/billing/books/ledger/trial-balance.ts";
import { contracts } from "../../../services/contracts.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { client, db } = await setUp(async (defer) => {
  const { client, env, dispose } = await createWorld();
  defer(dispose);
  const db = client.db(`${env.DB_PREFIX}_billing`);
  await ensureLedgerIndexes(db);
  return { client, db };
});
const options = {
  client,
  db,
  service: "billing",
  registry: createRegistry(contracts),
  now: new Date(),
  cause: {},
};
const transact = <R>(work: (tx: Tx<"billing">) => Promise<R>) =>
  inTransaction(options, work);

function receive(buildingId: string, amount: number) {
  const subject = { type: "booking" as const, id: newId() };
  const lines = [debit(bank(buildingId), amount), credit(revenue(buildingId), amount)];
  return transact((tx) =>
    postEntries(tx, [{ cause: subject.id, lines, subject, buildingId, currency: "EUR" }]),
  );
}
const loadBalances = async (buildingId: string) =>
  (await loadTrialBalance(db, buildingId)).map(({ balance }) => balance);

describe("rebuilding ledger balances", () => {
  it("does not mistake a concurrent payment for a wrong balance", async () => {
    const buildingId = newId();
    await receive(buildingId, 100);
    const result = await transact(async (tx) => {
      // The first read fixes the transaction's snapshot.
      await tx.collection(BALANCES).findOne({});
      await receive(buildingId, 20);
      return correctBalances(tx, buildingId);
    });
    expect(result).toEqual({ postings: 2, corrected: [] });
    expect(await loadBalances(buildingId)).toEqual([120, -120]);
  });

  it("restores lost balances only once when several operators request it concurrently", async () => {
    const buildingId = newId();
    await receive(buildingId, 100);
    await db.collection(BALANCES).deleteMany({ buildingId });
    const results = await Promise.all(
      Array.from({ length: 3 }, () => transact((tx) => correctBalances(tx, buildingId))),
    );
    expect(results.filter(({ corrected }) => corrected.length > 0)).toHaveLength(1);
    expect(await loadBalances(buildingId)).toEqual([100, -100]);
  });
});
