/** Tests the fees of an owner whose two entries are merged. */
import { expect, it } from "@jest/globals";
import { setUpBillingWithResidency } from "../../support/services/fee-houses.ts";

const { records, bill, openHouse, join } = await setUpBillingWithResidency();

it("merging an owner's two entries changes no balance, and her next fee goes to the linked account", async () => {
  const house = await openHouse();
  const { unitId, contactId } = await house.addFlat("A1", { name: "Paula Paper" });
  await house.charge("2025-03");
  const { id: otherId, userId } = await join(unitId, "Polly", { relation: "tenant" });
  await records("mergeContact", { id: contactId, otherId });
  expect(await house.balances()).toEqual(["Paula Paper 31000"]);
  expect(await house.corrections()).toEqual([]);
  const [{ id, payerId }] = await house.accounts();
  expect(payerId).toBeNull();
  await bill("updatePayerAccount", { id, payerId: userId });
  await house.charge("2025-04");
  expect(await house.accounts()).toMatchObject([{ id, balances: [{ balance: 62_000 }] }]);
});

it("merging two contacts changes no balance, and corrects no fee of the one that was charged", async () => {
  const house = await openHouse();
  const { unitId, contactId: otherId } = await house.addFlat("A1", { name: "P. Paper" });
  await house.charge("2025-03");
  const { id } = await house.list(unitId, { name: "Paula Paper" });
  await records("mergeContact", { id, otherId });
  expect(await house.corrections()).toEqual([]);
  await house.charge("2025-04");
  expect(await house.accounts()).toMatchObject([{ balances: [{ balance: 62_000 }] }]);
});
