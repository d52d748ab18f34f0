/** Tests that the debits for a payout run are recognised when a part of the run is paid by hand. */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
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
