/**
 * Tests that undoing a flat's removal restores everything, and that a fee correction keeps the credit notes and
 * write-offs that a manager has granted.
 */
import { describe, expect, it } from "@jest/globals";
import { setUpBillingWithResidency } from "../../support/services/fee-houses.ts";

const { billing, residency, records, bill, openHouse, join, travelTo } =
  await setUpBillingWithResidency();
const [MARCH, APRIL] = ["2025-03", "2025-04"];

const previewCharges = async (house, period) =>
  (await house.preview(period)).charges.map(({ name, amount }) => `${name} ${amount}`);
const listPeople = async ({ id }) =>
  (await records("listHouseholds", { id })).items.flatMap(({ people }) => people);
async function remove(id, more = {}) {
  const { affected } = await records("previewUnitRetirement", { id });
  return records("retireUnit", { id, affected, ...more });
}

async function openCharged(person = { name: "Ann" }, fee = {}) {
  const house = await openHouse(fee);
  const flat = await house.addFlat("A1", person, { share: 1 });
  const { id: runId } = await house.charge(MARCH);
  const [{ id: invoiceId, accountId }] = await house.invoices();
  const change = (fields) => records("updateContact", { id: flat.contactId, ...fields });
  return { ...house, ...flat, runId, invoiceId, accountId, change };
}

describe("restoring a removed flat", () => {
  it("restores the flat's fees, people and e-mail addresses", async () => {
    const house = await openCharged({ name: "Ann", email: "ann@example.com" });
    await house.list(house.unitId, { name: "Kid", relation: "family" });
    await join(house.unitId, "Tim", { relation: "tenant" });
    const describePeople = async () =>
      (await listPeople(house)).map(({ name, email, status }) => [name, email, status]);
    const before = await describePeople();
    await remove(house.unitId);
    await records("restoreUnit", { id: house.unitId });
    expect(await describePeople()).toEqual(before);
    expect(await previewCharges(house, billing.day().slice(0, 7))).toEqual(["Ann 31000"]);
    await house.charge(APRIL);
    expect(await house.balances()).toEqual(["Ann 62000"]);
  });

  it("entering the flat's people again after the restore does not duplicate them", async () => {
    const house = await openCharged();
    const { userId } = await join(house.unitId, "Tim", { relation: "tenant" });
    await remove(house.unitId);
    await records("restoreUnit", { id: house.unitId });
    const ann = { name: "Ann", email: "ann@example.com" };
    expect(await house.list(house.unitId, ann)).toMatchObject({
      id: house.contactId,
      ...ann,
    });
    await records("addResident", { id: house.unitId, userId, relation: "tenant" });
    expect(await listPeople(house)).toHaveLength(2);
    await expect(house.list(house.unitId, ann)).rejects.toMatchObject({
      code: "CONTACT_EXISTS",
    });
  });

  it("an owner with a user account gets one charge for the whole period, as if the flat had never been removed", async () => {
    const house = await openHouse();
    const { unitId } = await house.addFlat("A1");
    await join(unitId, "Lou");
    await house.charge(MARCH);
    await remove(unitId, { lastDay: "2025-03-10" });
    await records("restoreUnit", { id: unitId });
    expect(await house.corrections()).toEqual([]);
    expect(await previewCharges(house, billing.day().slice(0, 7))).toEqual(["Lou 31000"]);
  });

  it("does not restore a user account or e-mail address that was erased in the meantime", async () => {
    const house = await openCharged({ name: "Ann", email: "gone@example.com" });
    const { userId } = await join(house.unitId, "Tim", { relation: "tenant" });
    await remove(house.unitId);
    await residency.call("residency.forgetAddress", {
      email: "gone@example.com",
      account: { userId, displayName: "Tim" },
    });
    await records("restoreUnit", { id: house.unitId });
    expect(await listPeople(house)).toMatchObject([{ name: "Ann", email: null }]);
  });

  it("a fee correction after the restore returns all flats' fees to their amounts before the removal", async () => {
    const house = await openHouse({ basis: "share", amount: 62_000 });
    const { unitId } = await house.addFlat("A1", { name: "Ann" }, { share: 1 });
    await house.addFlat("A2", { name: "Ben" }, { share: 1 });
    await house.charge(MARCH);
    await remove(unitId, { lastDay: "2025-03-10" });
    await house.correct();
    expect(await house.balances()).toEqual(["Ann 10000", "Ben 52000"]);
    await records("restoreUnit", { id: unitId });
    await house.correct();
    expect(await house.balances()).toEqual(["Ann 31000", "Ben 31000"]);
    expect([await house.corrections(), (await house.preview(MARCH)).missing]).toEqual([
      [],
      [],
    ]);
  });

  it("the owner is still charged when the flat is removed again with a later last day", async () => {
    const house = await openCharged();
    await remove(house.unitId, { lastDay: "2025-03-31" });
    await records("restoreUnit", { id: house.unitId });
    await remove(house.unitId, { lastDay: "2025-04-30" });
    expect(await previewCharges(house, APRIL)).toEqual(["Ann 31000"]);
  });

  it("restoring a flat from a later date charges nothing for the days in between, and does not restore its people", async () => {
    const house = await openCharged();
    await remove(house.unitId, { lastDay: "2025-03-31" });
    await records("restoreUnit", { id: house.unitId, firstDay: "2025-04-16" });
    expect(await listPeople(house)).toEqual([]);
    await house.list(house.unitId, { name: "Ann" });
    expect(await previewCharges(house, APRIL)).toEqual(["Ann 15500"]);
  });
});

describe("a removed flat's last day", () => {
  const importCharge = ({ id }, due) =>
    bill("importCharges", {
      id,
      dryRun: true,
      rows: [{ unit: "A1", text: "Water", amount: 100, due }],
    });

  it("imports match the removed flat for dates up to its last day, and a new flat of the same name for later dates", async () => {
    const house = await openCharged();
    const { id, planId } = house;
    await remove(house.unitId, { lastDay: "2025-04-30" });
    expect((await importCharge(house, "2025-04-30")).charges).toMatchObject([
      { name: "Ann" },
    ]);
    const rows = [{ unit: "A1", amount: 500 }];
    const contacts = [{ unit: "A1", email: "neo@example.com" }];
    for (const { rejected } of [
      await importCharge(house, "2025-05-01"),
      await bill("importOpeningBalances", { id, day: "2025-05-01", rows, dryRun: true }),
      await bill("importUnitAmounts", {
        id: planId,
        period: "2025-05",
        rows,
        dryRun: true,
      }),
      await records("importContacts", { id, contacts, dryRun: true }),
    ])
      expect(rejected).toMatchObject([
        { code: "UNIT_UNKNOWN", values: { lastDay: "2025-04-30" } },
      ]);
    await bill("importOpeningBalances", { id, day: "2025-01-01", rows });
    await bill("importUnitAmounts", { id: planId, period: APRIL, rows });
    await house.charge(APRIL);
    expect(await house.balances()).toEqual(["Ann 32000"]);
    await house.addFlat("A1", { name: "Neo" }, { firstDay: "2025-05-01" });
    for (const [due, name] of [
      ["2025-04-30", "Ann"],
      ["2025-05-01", "Neo"],
    ])
      expect((await importCharge(house, due)).charges).toMatchObject([{ name }]);
  });

  it("a flat whose last day is in the future stays in normal use, and is removed automatically after that day", async () => {
    const house = await openCharged();
    const kept = await house.addFlat("A2", { name: "Ben" });
    const year = Number(billing.day().slice(0, 4)) + 1;
    for (const { unitId } of [house, kept])
      await remove(unitId, { lastDay: `${year}-01-05` });
    await records("restoreUnit", { id: kept.unitId });
    expect(await remove(house.unitId, { lastDay: `${year}-01-10` })).toMatchObject({
      retiredAt: null,
      lastDay: `${year}-01-10`,
    });
    await travelTo(`${year}-01-10`);
    await join(house.unitId, "Tim", { relation: "tenant" });
    await records("importHouse", { id: house.id, rows: [{ unit: "A1", floor: 2 }] });
    expect((await records("listHouseholds", { id: house.id })).items).toMatchObject([
      { unitName: "A1", floor: 2, lastDay: `${year}-01-10`, people: [{}, {}] },
      { unitName: "A2", lastDay: null },
    ]);
    await travelTo(`${year}-01-11`);
    expect(await listPeople(house)).toMatchObject([{ name: "Ben" }]);
    expect(await previewCharges(house, `${year}-01`)).toEqual(["Ann 10000", "Ben 31000"]);
    await records("restoreUnit", { id: house.unitId });
    expect(await listPeople(house)).toHaveLength(3);
  });
});

describe("fee corrections with credit notes and write-offs", () => {
  const credit = ({ invoiceId: id }, amount, isMistake = false) =>
    bill("creditInvoice", { id, amount, reason: "Agreed", isMistake });
  const writeOff = ({ accountId: id, invoiceId }) =>
    bill("createWriteOff", { id, invoiceId, day: billing.day(), reason: "Hopeless" });
  async function sell(house, from = "2025-03-11") {
    await house.change({ name: "Bert", from, isSamePerson: false });
    await house.answer();
  }
  async function undoSale(house) {
    await house.change({ name: "Ann", from: null });
    await house.correct();
  }

  it("keeps the whole credit note even if it exceeds the price of the payer's remaining days", async () => {
    const house = await openCharged();
    await credit(house, 15_000);
    await sell(house);
    await house.charge(MARCH);
    expect(await house.balances()).toEqual(["Ann 0", "Bert 21000"]);
    await undoSale(house);
    expect(await house.balances()).toEqual(["Ann 16000", "Bert 0"]);
  });

  it.each([true, false])(
    "changes nothing until the manager has said how much of a credit note is a discount (marked as a mistake: %s)",
    async (isMistake) => {
      const house = await openCharged({ name: "Ann" }, { payer: "tenant" });
      const { id } = await credit(house, 21_000, isMistake);
      await house.change({ to: "2025-03-10" });
      expect(await house.corrections()).toMatchObject([
        {
          removedDays: [{ from: "2025-03-11", to: "2025-03-31" }],
          notes: [{ id, text: "Agreed", amount: 21_000, isMistake }],
          recharges: [{ amount: 10_000 }],
        },
      ]);
      await expect(house.correct()).rejects.toMatchObject({
        code: "NOTE_ANSWER_INVALID",
        data: { conflicts: [{ id }] },
      });
      expect(await house.invoices()).toMatchObject([{ id: house.invoiceId }]);
      await house.correct({ discounts: [`${id}:2000`] });
      expect(await house.balances()).toEqual(["Ann 8000"]);
    },
  );

  it("needs the answer even if the request names only an invoice with which the question is not listed", async () => {
    const house = await openCharged({ name: "Ann" }, { payer: "tenant" });
    for (const to of ["2025-03-10", null]) {
      await house.change({ to });
      await house.correct();
    }
    const { id: invoiceId } = (await house.invoices())[1];
    await credit({ invoiceId }, 1_000);
    await house.change({ to: "2025-03-05" });
    await expect(house.correct({ invoiceIds: [invoiceId] })).rejects.toMatchObject({
      code: "NOTE_ANSWER_INVALID",
    });
  });

  it.each([true, false])(
    "a credit note is offset only once against the days after a flat's removal (note issued before the removal: %s)",
    async (isFirst) => {
      const house = await openCharged();
      if (isFirst) await credit(house, 25_000, true);
      await remove(house.unitId, { lastDay: "2025-03-10" });
      if (!isFirst) await credit(house, 25_000, true);
      await house.answer(() => 4_000);
      expect(await house.balances()).toEqual(["Ann 6000"]);
    },
  );

  it("keeps a credit note and a write-off when the cancelled days are charged again", async () => {
    const house = await openCharged();
    await credit(house, 1_000);
    await writeOff(house);
    await remove(house.unitId, { lastDay: "2025-02-28" });
    await house.answer();
    await records("restoreUnit", { id: house.unitId });
    await house.charge(MARCH);
    expect(await house.invoices()).toMatchObject([{ total: 30_000, writtenOff: 30_000 }]);
    expect(await house.corrections()).toEqual([]);
  });

  it.each([
    [31_000, 3_000, "Ann 37000"],
    [34_000, 0, "Ann 40000"],
  ])(
    "a credit note on a fee of %d still applies after a price increase, unless it only corrected an overcharge",
    async (amount, discount, owed) => {
      const house = await openCharged({ name: "Ann" }, { amount });
      await bill("updatePlan", { id: house.planId, amount: 31_000 });
      await credit(house, 3_000, true);
      await bill("updatePlan", { id: house.planId, amount: 40_000 });
      await house.answer(() => discount, { runId: house.runId });
      expect(await house.balances()).toEqual([owed]);
    },
  );

  it("after a correction, a write-off still applies only to the same payer and fee, not to other debts", async () => {
    const house = await openCharged();
    await house.charge("2025-02");
    await writeOff(house);
    await sell(house);
    expect(await house.balances()).toEqual(["Ann 31000", "Bert 21000"]);
    await undoSale(house);
    expect(await house.balances()).toEqual(["Ann 31000", "Bert 0"]);
    await bill("updatePlan", { id: house.planId, amount: 40_000 });
    await house.correct({ runId: house.runId });
    expect(await house.balances()).toEqual(["Ann 40000", "Bert 0"]);
  });

  it("a correction does not bring back a write-off that was reversed", async () => {
    const house = await openCharged();
    const { id } = await writeOff(house);
    await sell(house);
    await bill("reverseAccountItem", { id, reason: "She will pay" });
    await undoSale(house);
    expect(await house.balances()).toEqual(["Ann 31000", "Bert 0"]);
  });

  it("offers no correction for a period whose invoices were later cancelled", async () => {
    const house = await openCharged();
    await sell(house);
    const [{ id }] = await house.invoices();
    await bill("creditInvoice", { id, reason: "Waived" });
    expect(await house.corrections()).toEqual([]);
    await bill("creditRun", { id: house.runId, reason: "Wrong" });
    expect(await house.corrections()).toEqual([]);
  });

  it("a correction lists invoices that were issued manually to the new payer, unless they cover a different period", async () => {
    const house = await openCharged();
    async function issueManualInvoice(name, text, period) {
      const buyer = { name, address: "1 Elm Street" };
      const lines = [{ text, unitPrice: 21_000 }];
      const { id } = await bill("createInvoice", {
        buildingId: house.id,
        buyer,
        lines,
        period,
      });
      await bill("issueInvoice", { id });
    }
    await issueManualInvoice("Bert", "Rest of March");
    await issueManualInvoice("Bert", "May", { from: "2025-05-01", to: "2025-05-31" });
    await issueManualInvoice("Ann", "Lost key");
    await house.change({ name: "Bert", from: "2025-03-11", isSamePerson: false });
    expect(await house.corrections()).toMatchObject([
      { byHand: [{ name: "Bert", text: "Rest of March", amount: 21_000 }] },
    ]);
  });
});
