/** Tests that the check of fee invoices reads only what a change can affect, and still finds every wrong invoice. */
import { describe, expect, it } from "@jest/globals";
import { onOccupancy } from "../../../services/billing/sources/house-fees/check-runs.ts";
import { setUpBillingWithResidency } from "../../support/services/fee-houses.ts";

const { billing, residency, records, bill, openHouse } =
  await setUpBillingWithResidency();
const { db } = billing;
const MONTHS = ["2025-02", "2025-03", "2025-04"];
let phoneNumber = 493023125000;

/** Opens a house whose fees are issued and have been checked. Ann owns the first flat, and Bob the second. */
async function openChecked(flats = 3, fee = {}) {
  const house = await openHouse(fee);
  const owners = [];
  for (let n = 0; n < flats; n++) {
    const name = ["Ann", "Bob"][n] ?? `Owner ${n}`;
    owners.push(await house.addFlat(`A${n}`, { name }, { share: 100 }));
  }
  const runIds = [];
  for (const month of MONTHS) runIds.push((await house.charge(month)).id);
  const changePhone = () =>
    records("updateContact", { id: owners.at(-1).contactId, phone: `+${phoneNumber++}` });
  await changePhone();
  const [ann, bob] = owners;
  async function sell({ unitId, contactId }) {
    await records("updateContact", { id: contactId, to: "2025-03-10" });
    await house.list(unitId, { name: "Buyer", from: "2025-03-11" });
  }
  const listWrongIds = async (filter) =>
    (await house.corrections(filter)).map(({ invoiceId }) => invoiceId);
  return { ...house, ann, bob, runIds, changePhone, sell, listWrongIds };
}

/** Returns how many documents of `invoices` the queries for runs have examined. */
async function countReads(work) {
  await db.command({ profile: 2 });
  await work().finally(() => db.command({ profile: 0 }));
  const profile = db.collection("system.profile", { readConcern: { level: "local" } });
  const entries = await profile.find({ ns: `${db.databaseName}.invoices` }).toArray();
  await db.dropCollection("system.profile");
  return entries
    .filter(({ command }) => JSON.stringify(command).includes('"runId":'))
    .reduce((sum, { docsExamined = 0 }) => sum + docsExamined, 0);
}

/** Makes a change as a node of 1.9.0 would handle it, which stores nothing about its checks. */
async function onOldNode({ id: _id }, change) {
  const checks = db.collection("fee_checks");
  const lastCheck = await checks.findOne({ _id });
  await change();
  await checks.replaceOne({ _id }, lastCheck);
}

const forgetReports = (house) =>
  db
    .collection("charge_runs")
    .updateMany({ buildingId: house.id }, { $unset: { told: "" } });

/** Expects that the managers have been told of all invoices that the complete check of the preview lists. */
async function expectAllReported(house) {
  const wrongIds = await house.listWrongIds();
  expect(wrongIds).not.toEqual([]);
  const runs = await db
    .collection("charge_runs")
    .find({ buildingId: house.id })
    .toArray();
  expect(runs.flatMap(({ told = [] }) => told)).toEqual(expect.arrayContaining(wrongIds));
  const events = await billing.published("charge_run.outdated", { buildingId: house.id });
  expect(events.at(-1).invoices).toBe(wrongIds.length);
}

describe("the number of invoices that are read", () => {
  it("does not depend on the number of flats for a phone number, a sale, or the correction of one invoice", async () => {
    async function measure(flats) {
      const house = await openChecked(flats);
      const phone = await countReads(house.changePhone);
      const sale = await countReads(() => house.sell(house.ann));
      const phoneAfterSale = await countReads(house.changePhone);
      const [id, otherId] = await house.listWrongIds();
      const correction = await countReads(() => house.correct({ invoiceIds: [id] }));
      expect(await house.listWrongIds()).toEqual([otherId]);
      return { phone, sale, phoneAfterSale, correction };
    }
    const [few, many] = [await measure(4), await measure(16)];
    expect(many).toEqual(few);
    // The one invoice tells when the building's first fee was issued.
    expect(many).toMatchObject({ phone: 1, phoneAfterSale: 1 });
  });
});

const BY_SHARE = { basis: "share", amount: 93_000 };
const putFeeUnit = ({ id, ann: { unitId } }, fields, from) =>
  bill("putFeeUnits", { id, units: [{ unitId, ...fields }], ...(from && { from }) });

const CHANGES = [
  ["a sale", {}, (house) => house.sell(house.ann)],
  [
    "a later first day",
    {},
    ({ ann }) => records("updateContact", { id: ann.contactId, from: "2025-03-01" }),
  ],
  [
    "a tenant's move-out",
    { payer: "tenant" },
    ({ ann }) => records("updateContact", { id: ann.contactId, to: "2025-03-10" }),
  ],
  [
    "a payer that a manager has entered",
    {},
    (house) => putFeeUnit(house, { holders: [{ name: "Trust", relation: "owner" }] }),
  ],
  [
    "another flat's share",
    BY_SHARE,
    ({ bob }) =>
      records("updateUnit", { id: bob.unitId, share: 400, shareFrom: "2025-03-01" }),
  ],
  [
    "an added flat",
    BY_SHARE,
    (house) => house.addFlat("B1", undefined, { share: 100, firstDay: "2025-03-01" }),
  ],
  [
    "a removed flat",
    {},
    async ({ ann: { unitId: id } }) => {
      const { affected } = await records("previewUnitRetirement", { id });
      await records("retireUnit", { id, affected, lastDay: "2025-03-10" });
    },
  ],
  [
    "an earlier end of the plan",
    {},
    ({ planId }) => bill("updatePlan", { id: planId, to: "2025-03-15" }),
  ],
];

describe.each(CHANGES)("%s", (_, fee, change) => {
  it("is reported, and each flat's own preview agrees with the building's", async () => {
    const house = await openChecked(3, fee);
    await change(house);
    await house.changePhone();
    await expectAllReported(house);
    const { unitId } = house.ann;
    expect(await house.corrections({ unitId })).toEqual(
      (await house.corrections()).filter(({ charged }) => charged.unitId === unitId),
    );
  });

  it("is reported by the next check if a node of 1.9.0 has handled it", async () => {
    const house = await openChecked(3, fee);
    await onOldNode(house, () => change(house));
    await forgetReports(house);
    await house.changePhone();
    await expectAllReported(house);
  });
});

it("reports an invoice that a node of 1.9.0 has issued while a payer was wrong, after the payer is changed back", async () => {
  const house = await openChecked();
  const trust = { name: "Trust", relation: "owner" };
  await onOldNode(house, async () => {
    await putFeeUnit(house, { holders: [trust] });
    await house.draft("2025-05");
  });
  await putFeeUnit(house, { holders: null });
  await house.changePhone();
  await expectAllReported(house);
});

it("checks a run again after one of its invoices has got a credit note", async () => {
  const house = await openChecked();
  const [{ id }] = await house.invoices();
  await bill("creditInvoice", { id, amount: 3_000, reason: "Agreed" });
  const [first, second] = [
    await countReads(house.changePhone),
    await countReads(house.changePhone),
  ];
  expect(first - second).toBe(3);
});

it("counts the wrong invoices of an earlier sale when it reports another sale", async () => {
  const house = await openChecked();
  await house.sell(house.ann);
  await house.sell(house.bob);
  await expectAllReported(house);
});

describe("one flat's correction has the prices that depend on other flats' invoices", () => {
  const expectSamePreview = async (house, amounts) => {
    const corrections = await house.corrections({ unitId: house.ann.unitId });
    expect(corrections).toEqual(
      (await house.corrections()).filter(
        ({ charged }) => charged.unitId === house.ann.unitId,
      ),
    );
    expect(corrections.at(-1).recharges.map(({ amount }) => amount)).toEqual(amounts);
  };

  it("when a flat without a first day has an invoice for a period before it was added", async () => {
    const house = await openChecked(2, BY_SHARE);
    await billing.clock.advance(1_000);
    const { unitId: _id } = await house.addFlat(
      "B1",
      { name: "Cy" },
      { share: 100, firstDay: "2025-05-01" },
    );
    await house.charge("2025-05");
    await residency.db
      .collection("units")
      .updateOne({ _id }, { $set: { firstDay: null } });
    await house.sell(house.ann);
    await expectSamePreview(house, [31_000]);
  });

  it("when a share was changed after the period's first invoice, and before this flat's", async () => {
    const house = await openChecked(2, BY_SHARE);
    const { id: runId } = await house.draft(billing.day().slice(0, 7));
    const { items } = await bill("listInvoices", { runId });
    await bill("issueInvoice", {
      id: items.find(({ buyer }) => buyer.name === "Bob").id,
    });
    await billing.clock.advance(1_000);
    await records("updateUnit", { id: house.bob.unitId, share: 200 });
    await house.sell(house.ann);
    await expectSamePreview(house, [46_500]);
  });
});

it("a batch of move-outs asks for one check of each building", async () => {
  const ids = [(await openChecked(1)).id, (await openChecked(1)).id];
  const store = billing.broker.backbone.store("billing", { actorId: "system:billing" });
  const keys = await store.inTransaction(async (tx) => {
    const scheduledKeys = [];
    const recordingTx = {
      collection: (name) => tx.collection(name),
      reschedule: ({ key }) => scheduledKeys.push(key),
    };
    await onOccupancy["resident.unverified"].handleAll(
      Array.from({ length: 64 }, (_, n) => ({
        event: { payload: { buildingId: ids[n % 2] } },
        tx: recordingTx,
      })),
    );
    return scheduledKeys;
  });
  expect(keys).toEqual(ids);
});
