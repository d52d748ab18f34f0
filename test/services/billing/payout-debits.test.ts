/** Tests that the debits for a payout run are recognised. */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { addDays } from "../../../services/billing/documents/basics/days.ts";
import { payoutRuns } from "../../../services/billing/sources/payouts/repository.ts";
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
