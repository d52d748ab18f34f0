/** Tests which day a ledger entry is booked on, and the closing of accounting periods. */
import { describe, expect, it } from "@jest/globals";
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { inTransaction } from "#backbone/operations";
import { createWorld } from "#harness/cluster";
import { createRegistry } from "#shared/domain/registry";
import { bank, revenue } from "../../../services/billing/books/ledger/accounts.ts";
import { ensurePeriodIndexes } from "../../../services/billing/books/ledger/periods.ts";
import {
  credit,
  debit,
  type Entry,
  ensureLedgerIndexes,
  POSTINGS,
  type PostingDoc,
  postEntry,
} from "../../../services/billing/books/ledger/postings.ts";
import { correctBalances } from "../../../services/billing/books/ledger/rebuild-balances.ts";
import { TRANSFERS } from "../../../services/billing/documents/bank-files/repository.ts";
import { billingSettings } from "../../../services/billing/documents/invoices/repository.ts";
import { newSettings } from "../../../services/billing/documents/invoices/settings.ts";
import { closeBooksUntil } from "../../../services/billing/features/closing/close.ts";
import { completePostings } from "../../../services/billing/migrations/complete-postings.ts";
import { contracts } from "../../../services/contracts.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { client, db } = await setUp(async (defer) => {
  const { client, env, dispose } = await createWorld();
  defer(dispose);
  const db = client.db(`${env.DB_PREFIX}_billing`);
  await ensureLedgerIndexes(db);
  await ensurePeriodIndexes(db);
  return { client, db };
});
/** Half past midnight on 1 April in Berlin. */
const now = new Date("2026-03-31T22:30:00Z");
const registry = createRegistry(contracts);
const transact = <R>(work: (tx: Tx<"billing">) => Promise<R>) =>
  inTransaction({ client, db, service: "billing", registry, now, cause: {} }, work);
const postings = db.collection<PostingDoc>(POSTINGS);

async function newBuilding(): Promise<string> {
  const house = { name: "Lime", address: "1 Lime Street", timeZone: "Europe/Berlin" };
  return (await billingSettings(db).insertOne(newSettings(newId(), house, now)))
    .insertedId;
}
const buildEntry = (buildingId: string, overrides: Partial<Entry> = {}): Entry => ({
  cause: `test/${newId()}`,
  lines: [debit(bank(buildingId), 5), credit(revenue(buildingId), 5)],
  subject: { type: "booking", id: newId() },
  currency: "EUR",
  buildingId,
  ...overrides,
});
const close = (buildingId: string) =>
  transact((tx) =>
    closeBooksUntil(tx, buildingId, "2026-03-31", {
      unchargedFees: [],
      mispricedFees: [],
      feeCorrections: 0,
    }),
  );

describe("ledger entries", () => {
  it("an entry is dated in its building's time zone, and stores its caption", async () => {
    const buildingId = await newBuilding();
    await transact((tx) =>
      postEntry(tx, buildEntry(buildingId, { caption: { name: "Ann" } })),
    );
    expect(await postings.findOne({ buildingId })).toMatchObject({
      day: "2026-04-01",
      name: "Ann",
      document: "",
    });
    expect((await transact((tx) => correctBalances(tx, buildingId))).corrected).toEqual(
      [],
    );
  });

  it("an entry is dated on the first day after the closed period if the period is closed during its transaction", async () => {
    const buildingId = await newBuilding();
    let closing: Promise<unknown> | undefined;
    await transact(async (tx) => {
      // The first read fixes the transaction's snapshot.
      await tx.collection(POSTINGS).findOne({});
      closing ??= close(buildingId);
      await closing;
      await postEntry(tx, buildEntry(buildingId, { movedOn: "2026-03-15" }));
    });
    const late = { day: "2026-04-01", movedOn: "2026-03-15" };
    expect(await postings.find({ buildingId }).toArray()).toMatchObject([late, late]);
  });

  it("an undated entry from an earlier release gets its booking date only once, and the daily balances stay correct", async () => {
    const buildingId = await newBuilding();
    await transact((tx) =>
      postEntry(tx, buildEntry(buildingId, { movedOn: "2026-03-31" })),
    );
    await postings.updateMany(
      { buildingId },
      { $unset: { day: "", document: "", name: "", flat: "", text: "" } },
    );
    await completePostings(db, { info() {} });
    await billingSettings(db).updateOne(
      { _id: buildingId },
      { $set: { "house.timeZone": "UTC" } },
    );
    await completePostings(db, { info() {} });
    expect(await postings.findOne({ buildingId })).toMatchObject({
      day: "2026-04-01",
      name: "",
    });
    expect((await transact((tx) => correctBalances(tx, buildingId))).corrected).toEqual(
      [],
    );
  });
});

describe("closing a period", () => {
  it("only one of several concurrent requests closes the period", async () => {
    const buildingId = await newBuilding();
    const results = await Promise.all(
      [1, 2, 3].map(() =>
        close(buildingId).then(
          () => "closed",
          ({ code }) => code,
        ),
      ),
    );
    expect(results.sort()).toEqual(["PERIOD_CLOSED", "PERIOD_CLOSED", "closed"]);
  });

  it("closing is rejected while a bank statement of the period is still being booked", async () => {
    const buildingId = await newBuilding();
    await db
      .collection(TRANSFERS)
      .insertOne({ buildingId, status: "new", day: "2026-03-31" });
    await expect(close(buildingId)).rejects.toMatchObject({ code: "PERIOD_UNBOOKED" });
  });
});
