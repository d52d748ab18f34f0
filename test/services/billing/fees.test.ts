/** Tests house fees: plans, previews, runs and issuing, both manual and automatic. */
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { dropStaleHistories } from "../../../services/billing/migrations/drop-stale-histories.ts";
import {
  dayAfter,
  getNextPeriodStart,
} from "../../../services/billing/sources/house-fees/calendar.ts";
import { issueBatch } from "../../../services/billing/sources/house-fees/issue-run.ts";
import { BATCH_SIZE } from "../../../services/billing/sources/house-fees/run-job.ts";
import { newResident } from "../../support/services/actors.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();
const FEE = {
  name: "Fee",
  basis: "unit",
  amount: 31_000,
  interval: "month",
  from: "2020-01-01",
};
const period = "2025-03";
const expectRejection = (call, code) => expect(call).rejects.toMatchObject({ code });

async function openWithPlan(fee = {}) {
  const house = await billing.openHouse();
  const call = (action, params = {}) =>
    house.asManager(`billing.${action}`, { id: house.id, ...params });
  const { id } = await call("createPlan", { ...FEE, ...fee });
  return {
    ...house,
    call,
    preview: () => call("previewPlan", { id, period }),
    draft: (other = period) => call("createRun", { id, period: other }),
    invoices: async () =>
      (
        await house.asManager("billing.listInvoices", {
          buildingId: house.id,
          kind: "invoice",
          limit: 100,
        })
      ).items
        .filter(({ status }) => status !== "void")
        .toReversed(),
  };
}

it("a manager previews, drafts and issues a fee, and the payer sees the invoice", async () => {
  const { id, call, addUnit, preview, draft } = await openWithPlan({ payer: "tenant" });
  const ann = newResident(id);
  billing.users.set(ann.userId, { displayName: "Ann", email: null });
  addUnit("A1", { userId: ann.userId, relation: "tenant" });
  expect(await preview()).toMatchObject({
    total: 31_000,
    open: [],
    charges: [{ payerId: ann.userId, name: "Ann", amount: 31_000 }],
  });
  const run = await draft();
  expect(run).toMatchObject({ status: "draft", drafts: 1, issued: 0 });
  expect(await draft()).toMatchObject({ id: run.id, drafts: 1 });
  await call("issueRun", { id: run.id });
  expect((await billing.as(ann)("billing.listInvoices", {})).items).toMatchObject([
    {
      status: "issued",
      rest: 31_000,
      period: { from: "2025-03-01", to: "2025-03-31" },
      reference: expect.stringMatching(/^RF/),
      buyer: { name: "Ann", address: "1 Elm Street, A1" },
    },
  ]);
});

it("a building without stored billing settings gets defaults that a manager can change", async () => {
  const { id: _id, call } = await openWithPlan();
  await billing.db.collection("settings").deleteOne({ _id });
  expect(await call("getBillingSettings")).toMatchObject({
    prefix: "INV",
    currency: null,
  });
  expect(await call("updateBillingSettings", { currency: "EUR" })).toMatchObject({
    currency: "EUR",
  });
});

it("rejects shares that don't total 100 %, an unknown unit or period, and two payers for the same day", async () => {
  const { call, addUnit, draft } = await openWithPlan({ basis: "share" });
  const unitId = addUnit("A1", { name: "Ann" });
  const put = (unit) => call("putFeeUnits", { units: [{ unitId, ...unit }] });
  await put({ share: 9_000 });
  await expectRejection(draft(), "SHARES_NOT_WHOLE");
  await put({ share: 10_000 });
  await draft();
  await expectRejection(put({ unitId: newId() }), "FEE_UNIT_UNKNOWN");
  await expectRejection(
    put({ holders: [{ name: "A" }, { name: "B", from: "2026-12-01" }] }),
    "HOLDERS_OVERLAP",
  );
  await expectRejection(draft("2026"), "PERIOD_UNKNOWN");
});

describe("fee runs", () => {
  it("repeating a fee run drafts only the invoices that are missing, such as for a new tenant or a discarded draft", async () => {
    const { call, addUnit, occupancy, preview, draft, invoices } = await openWithPlan({
      payer: "tenant",
    });
    const charged = async () =>
      (await invoices())
        .map(({ buyer, period, total }) => `${buyer.name} ${period.from} ${total}`)
        .sort();
    async function repeat(...expected) {
      const before = await charged();
      expect(
        (await preview()).missing.map(
          ({ name, from, amount }) => `${name} ${from} ${amount}`,
        ),
      ).toEqual(expected);
      const [run] = await Promise.all([draft(), draft()]);
      expect(await charged()).toEqual([...before, ...expected].sort());
      return run;
    }
    const [oldTenantCharge, newTenantCharge] = [
      "Old 2025-03-01 10000",
      "New 2025-03-21 11000",
    ];
    addUnit("A1", { name: "Old", relation: "tenant", to: "2025-03-10" });
    expect((await repeat(oldTenantCharge)).open).toMatchObject([{ days: 21 }]);
    occupancy.people.push({
      ...occupancy.people[0],
      name: "New",
      from: "2025-03-21",
      to: null,
    });
    expect((await repeat(newTenantCharge)).open).toMatchObject([{ days: 10 }]);
    await call("discardInvoice", { id: (await invoices())[0].id });
    await call("issueRun", { id: (await repeat(oldTenantCharge)).id });
    const [{ id }] = await invoices();
    await call("creditInvoice", { id, reason: "Goodwill", amount: 1 });
    await repeat();
    await call("creditInvoice", { id, reason: "An error" });
    expect(await repeat(newTenantCharge)).toMatchObject({ status: "draft", drafts: 1 });
  });

  it("invoice numbers have no gaps or duplicates when a run is issued twice at once after a crash", async () => {
    const { id: buildingId, call, addUnit, draft, invoices } = await openWithPlan();
    const count = BATCH_SIZE + 2;
    for (let index = 0; index < count; index++)
      addUnit(`A${index}`, { name: `Owner ${index}` });
    const [{ id }, concurrentRun] = await Promise.all([draft(), draft()]);
    expect(concurrentRun).toMatchObject({ id, drafts: count });
    // Simulates a process that issues one batch and crashes during the next.
    const store = billing.broker.backbone.store("billing", {});
    await store.inTransaction((tx) => issueBatch(tx, { runId: id, buildingId }));
    const killed = store.inTransaction(async (tx) => {
      await issueBatch(tx, { runId: id, buildingId });
      throw new Error("killed");
    });
    await expect(killed).rejects.toThrow("killed");
    await Promise.all([call("issueRun", { id }), call("issueRun", { id })]);
    expect(await call("getRun", { id })).toMatchObject({
      status: "issued",
      issued: count,
    });
    const numbers = (await invoices()).map(({ number }) =>
      Number(number.split("-").at(-1)),
    );
    expect(numbers.sort((a, b) => a - b)).toEqual(numbers.map((_, index) => index + 1));
  });
});

it("automatic fee plans are drafted or issued each month, and a plan that can't be charged is reported once", async () => {
  const { id: buildingId, call, addUnit, occupancy } = await openWithPlan();
  addUnit("A1", { name: "Ann" });
  const plan = (name, more) => call("createPlan", { ...FEE, name, ...more });
  await plan("Water", { automatic: "issue" });
  await plan("Heat", { automatic: "draft" });
  await plan("Lift", { automatic: "draft", basis: "share" });
  await call("updatePlan", {
    id: (await plan("Garden", { automatic: "issue" })).id,
    automatic: null,
  });
  const travelTo = (day) =>
    billing.clock.advance(Date.parse(`${day}T12:00Z`) - billing.clock().getTime());
  const listPlanEvents = async (type) =>
    (await billing.published(`charge_plan.${type}`, { buildingId }))
      .map((event) => `${event.name} ${event.period} ${event.code ?? event.isIssued}`)
      .sort();
  const first = getNextPeriodStart("month", billing.day());
  const month = first.slice(0, 7);

  await travelTo(first);
  expect(await listPlanEvents("charged")).toEqual([
    `Heat ${month} false`,
    `Water ${month} true`,
  ]);
  expect((await call("listRuns")).items.map(({ status }) => status).sort()).toEqual([
    "draft",
    "issued",
  ]);
  await travelTo(dayAfter(first));
  occupancy.units[0].share = 100;
  await travelTo(dayAfter(dayAfter(first)));
  expect(await listPlanEvents("blocked")).toEqual([`Lift ${month} SHARE_MISSING`]);
  expect(await listPlanEvents("charged")).toContain(`Lift ${month} false`);
  await travelTo(getNextPeriodStart("month", first));
  expect((await call("listRuns")).items).toHaveLength(6);
});

it("the upgrade removes a unit's history only if it doesn't end in the current value", async () => {
  const history = {
    first: null,
    changes: [{ at: "2025-01-01T00:00:00.000Z", from: null, value: 40 }],
  };
  const unit = {
    _id: "unit",
    buildingId: "building",
    share: 40,
    area: 55,
    holders: null,
  };
  const units = billing.db.collection("fee_units");
  await units.insertOne({ ...unit, history: { share: history, area: history } });
  await billing.upgrade(dropStaleHistories);
  expect(await units.findOne({ _id: "unit" })).toEqual({
    ...unit,
    history: { share: history },
  });
});
