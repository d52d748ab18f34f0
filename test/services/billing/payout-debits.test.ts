/** Tests how a payout run is booked, and that its debits are recognised. */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { addDays } from "../../../services/billing/documents/basics/days.ts";
import {
  earnings,
  payoutAccounts,
  payoutRuns,
} from "../../../services/billing/sources/payouts/repository.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();

it("a debit for the SEPA file's sum confirms the file's payouts, and leaves the payout by hand for its own debit", async () => {
  const house = await billing.openHouse();
  const payouts = [
    { iban: "DE02120300000000202051", amount: 1_000 },
    { iban: "DE89370400440532013000", amount: 2_000 },
    { iban: "CH9300762011623852957", amount: 4_000, isByHand: true },
  ].map((payout) => ({ ...payout, providerId: newId(), holder: "Pat", jobIds: [] }));
  const runId = newId();
  await payoutRuns(billing.db).insertOne({
    _id: runId,
    buildingId: house.id,
    currency: "EUR",
    amount: 7_000,
    payouts,
    createdAt: billing.clock(),
  });
  const day = billing.day();
  await house.upload(
    ["30.00", "40.00"].map((amount) => ({ amount, day, direction: "DBIT" })),
  );
  const { items } = await house.asManager("billing.listTransfers", {
    id: house.id,
    direction: "out",
  });
  const findDebit = (amount) => items.find((transfer) => transfer.amount === -amount);
  expect(findDebit(3_000).confirms).toEqual([`${runId}/sepa`]);
  const { recorded } = await house.asManager("billing.suggestForTransfer", {
    id: findDebit(4_000).id,
  });
  expect(recorded).toMatchObject([{ id: `${runId}/${payouts[2].providerId}` }]);
});

it("a payout's debit waits if it comes 17 days later, and can be linked with the bank's fee even as an expense", async () => {
  const { id: buildingId, asManager, upload, balances } = await billing.openHouse();
  const [runId, iban] = [newId(), "DE02120300000000202051"];
  await payoutRuns(billing.db).insertOne({
    _id: runId,
    buildingId,
    currency: "EUR",
    amount: 9_000,
    payouts: [{ providerId: "pat", holder: "Pat", iban, amount: 9_000, jobIds: [] }],
    createdAt: billing.clock(),
  });
  await upload(`Date,Amount,IBAN\n${addDays(billing.day(), 17)},-91.50,${iban}`);
  const filter = { id: buildingId, direction: "out" };
  const [{ id, held }] = (await asManager("billing.listTransfers", filter)).items;
  expect(held).toBe("recorded");
  await asManager("billing.ignoreTransfer", { id });
  const link = { id, recordedIds: [`${runId}/pat`], difference: -150 };
  await asManager("billing.confirmTransfer", link);
  // The run was inserted without its own ledger entries, so only the fee is left.
  expect(await balances()).toEqual({ bank: -150, outgoing: 150 });
  await asManager("billing.releaseTransfer", { id });
  expect(await balances()).toEqual({ bank: -9_150, unallocated: 9_150 });
});

it("a payout run gives each job its own entry, with the same commands for any number of jobs and providers", async () => {
  const { db } = billing;
  async function payOut(providerCount, jobCount) {
    const { id: buildingId, asManager, balances } = await billing.openHouse();
    const userIds = Array.from({ length: providerCount }, () => newId());
    const iban = "DE02120300000000202051";
    await payoutAccounts(db).insertMany(
      userIds.map((_id) => ({ _id, holder: "Pat", iban })),
    );
    const now = billing.clock();
    await earnings(db).insertMany(
      Array.from({ length: jobCount }, (_, index) => ({
        _id: newId(),
        quoteId: newId(),
        paymentId: newId(),
        providerId: userIds[index % providerCount],
        providerUserId: userIds[index % providerCount],
        buildingId,
        currency: "EUR",
        amount: 1_000,
        commission: 100,
        status: "payable",
        dueAt: now,
        createdAt: now,
        updatedAt: now,
      })),
    );
    await db.command({ profile: 2 });
    await asManager("billing.createPayoutRun", { id: buildingId }).finally(() =>
      db.command({ profile: 0 }),
    );
    // Leaves out background work, and the balances, whose one bulk write the profiler records by statement.
    const filter = {
      ns: /\.(earnings|payments|payout_accounts|postings|invoices|transfers|settings|period_gates)$/,
    };
    const commands = await db.collection("system.profile").countDocuments(filter);
    await db.dropCollection("system.profile");
    expect(await balances()).toEqual({ bank: -900 * jobCount, payable: 900 * jobCount });
    expect(
      await db.collection("postings").distinct("cause", { buildingId }),
    ).toHaveLength(jobCount);
    expect(await billing.published("payout.created", { buildingId })).toHaveLength(
      providerCount,
    );
    return commands;
  }
  expect(await payOut(3, 30)).toBe(await payOut(1, 1));
});
