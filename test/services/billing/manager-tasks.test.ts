/**
 * Tests a manager's everyday billing tasks: per-unit amounts, postal addresses, reminders, notes and the invoice
 * search.
 */
import { expect, it } from "@jest/globals";
import { DAY_MS, newId } from "#backbone/basics";
import { newResident } from "../../support/services/actors.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();
const { day } = billing;
const period = "2026-03";
const expectRejection = (call: Promise<unknown>, code: string) =>
  expect(call).rejects.toMatchObject({ code });
const readAudit = async (buildingId: string) =>
  (await billing.published("books.corrected", { buildingId })).map(({ step }) => step);

async function openWithPlan(basis = "unit") {
  const house = await billing.openHouse();
  const { id, asManager } = house;
  const flat = house.addUnit("A1", { name: "Ann Oak" });
  const plan = await asManager("billing.createPlan", {
    id,
    name: "Fee",
    basis,
    amount: 300,
    interval: "month",
    from: `${period}-01`,
  });
  const planPeriod = { id: plan.id, period };
  return {
    ...house,
    flat,
    plan,
    check: (until = "2026-03-31") => asManager("billing.checkPeriod", { id, until }),
    preview: () => asManager("billing.previewPlan", planPeriod),
    setAmount: (unitId, amount) =>
      asManager("billing.putUnitAmounts", { ...planPeriod, units: [{ unitId, amount }] }),
    async draft(of = period) {
      const { id: runId } = await asManager("billing.createRun", {
        ...planPeriod,
        period: of,
      });
      return (await asManager("billing.listInvoices", { runId, status: "draft" }))
        .items[0];
    },
    issue: (draft) => asManager("billing.issueInvoice", { id: draft.id }),
  };
}

it.each([
  ["share", "SHARE_MISSING"],
  ["area", "AREA_MISSING"],
])(
  "the fee preview fails and names the unit that has no %s, unless a fixed amount is set for that unit",
  async (basis, code) => {
    const { id, asManager, flat, occupancy, addUnit, preview, setAmount } =
      await openWithPlan(basis);
    occupancy.units[0].share = 10;
    await asManager("billing.putFeeUnits", { id, units: [{ unitId: flat, area: 100 }] });
    const unitId = addUnit("Garage", { name: "Ben Ash" });
    await expect(preview()).rejects.toMatchObject({
      code,
      data: { conflicts: [{ unitId, unitName: "Garage" }] },
    });
    await setAmount(unitId, 40);
    expect((await preview()).charges).toMatchObject([{ amount: 300 }, { amount: 40 }]);
    await setAmount(unitId, null);
    await expectRejection(preview(), code);
    await expectRejection(setAmount(newId(), 1), "FEE_UNIT_UNKNOWN");
    expect(await readAudit(id)).toEqual(["unit_amounts_set", "unit_amounts_set"]);
  },
);

it("the check before closing a period warns of a flat without a payer, unless the flat's fee is zero", async () => {
  const { addUnit, check, draft, issue, setAmount } = await openWithPlan();
  const unitId = addUnit("A2", { name: "Tom Tenant", relation: "tenant" });
  await issue(await draft());
  expect((await check()).unchargedFees).toMatchObject([
    { amount: 300, withoutPayer: [{ unitName: "A2", days: 31 }] },
  ]);
  await setAmount(unitId, 0);
  expect((await check()).unchargedFees).toEqual([]);
});

it("the check before closing a period warns of its fees that were issued after its last day", async () => {
  const { id, asManager, plan, check, draft, issue } = await openWithPlan();
  await issue(await draft());
  expect(await check(day())).toMatchObject({ laterFees: [] });
  expect(
    await asManager("billing.closePeriod", { id, until: "2026-03-31" }),
  ).toMatchObject({
    warnings: expect.arrayContaining(["fees_booked_later"]),
    laterFees: [{ planId: plan.id, period, invoices: 1 }],
  });
  expect((await check("2026-04-30")).warnings).not.toContain("fees_booked_later");
});

it("a plan with the amount 0 charges only the flats that have their own amount", async () => {
  const { asManager, plan, addUnit, preview, setAmount, draft, issue, check } =
    await openWithPlan();
  await asManager("billing.updatePlan", { id: plan.id, amount: 0, amountFrom: period });
  expect(await preview()).toMatchObject({ total: 0, charges: [] });
  await setAmount(addUnit("A2", { name: "Ben Ash" }), 40);
  expect((await preview()).charges).toMatchObject([{ name: "Ben Ash", amount: 40 }]);
  await issue(await draft());
  expect((await check()).unchargedFees).toEqual([]);
});

it("the check before closing a period warns of fees made wrong by a change of owner, until they are corrected", async () => {
  const { id, asManager, flat, check, draft, issue } = await openWithPlan();
  await issue(await draft());
  await issue(await draft("2026-04"));
  const holders = [
    { name: "Ann Oak", to: "2026-03-15" },
    { name: "Ben Ash", from: "2026-03-16" },
  ];
  await asManager("billing.putFeeUnits", { id, units: [{ unitId: flat, holders }] });
  expect(await check("2026-04-30")).toMatchObject({ feeCorrections: 2 });
  expect(
    await asManager("billing.closePeriod", { id, until: "2026-03-31" }),
  ).toMatchObject({
    warnings: expect.arrayContaining(["fees_wrong"]),
    feeCorrections: 1,
  });
  expect(await check("2026-04-30")).toMatchObject({ feeCorrections: 1 });
  await asManager("billing.correctFees", { id });
  expect((await check("2026-04-30")).warnings).not.toContain("fees_wrong");
});

it("the check before closing a period warns of fees issued for a month after the fee plan ended", async () => {
  const { asManager, plan, check, draft, issue } = await openWithPlan();
  await issue(await draft("2026-04"));
  await asManager("billing.updatePlan", { id: plan.id, to: "2026-03-31" });
  expect(await check("2026-04-30")).toMatchObject({ feeCorrections: 1 });
});

it("the check before closing a period warns of issued fees whose amount differs from the fee plan", async () => {
  const { flat, plan, check, draft, issue, setAmount } = await openWithPlan();
  await issue(await draft());
  expect((await check()).warnings).not.toContain("fees_wrong");
  await setAmount(flat, 30);
  expect(await check()).toMatchObject({
    warnings: expect.arrayContaining(["fees_wrong"]),
    mispricedFees: [{ planId: plan.id, period, invoices: 1 }],
  });
});

it("rejects issuing a draft invoice whose amount no longer matches its fee plan", async () => {
  const { flat, draft, issue, setAmount } = await openWithPlan();
  const outdated = await draft();
  await setAmount(flat, 30);
  await expectRejection(issue(outdated), "RUN_OUTDATED");
  expect(await issue(await draft())).toMatchObject({ total: 30 });
});

it("a fee invoice is issued to the postal address on the payer's account", async () => {
  const { id, asManager, draft, issue } = await openWithPlan();
  const { accountId } = await issue(await draft());
  const [waiting, address] = [await draft("2026-04"), "9 Harbour Road, Kiel"];
  await asManager("billing.updatePayerAccount", { id: accountId, address });
  expect(await issue(waiting)).toMatchObject({ accountId, buyer: { address } });
  expect(await readAudit(id)).toContain("payer_address_changed");
});

it("a manager can remind a single debtor, at most once a day and without a fee", async () => {
  const { id: buildingId, asManager, charge } = await billing.openHouse();
  await asManager("billing.updateBillingSettings", {
    id: buildingId,
    reminderDays: [60],
    reminderFees: [500],
  });
  const { id: invoiceId, accountId: id } = await charge(200);
  await charge(300, "Bob Baker");
  const remind = () => asManager("billing.remindPayer", { id });
  await expectRejection(remind(), "NOTHING_TO_REMIND");
  await billing.clock.advance(40 * DAY_MS);
  await expectRejection(remind(), "PAYER_UNREACHABLE");
  await asManager("billing.updatePayerAccount", { id, email: "ida@example.com" });
  expect(await remind()).toEqual({ invoiceIds: [invoiceId], itemIds: [] });
  await expectRejection(remind(), "REMINDED_TODAY");
  expect(await billing.published("invoice.overdue", { buildingId })).toMatchObject([
    { invoiceId, fee: 0 },
  ]);
  expect(await readAudit(buildingId)).toContain("payer_reminded");
});

it("the reason for a reversal is visible to managers but not to the payer", async () => {
  const { id: buildingId, asManager, charge } = await billing.openHouse();
  const payer = newResident(buildingId, newId());
  billing.users.set(payer.userId, { displayName: "Ida Test", email: null });
  const { id, accountId } = await charge(200, "Ida Test", { payerId: payer.userId });
  const receipt = await asManager("billing.createReceipt", {
    id,
    way: "cash",
    day: day(),
  });
  await asManager("billing.reverseReceipt", { id: receipt.id, reason: "Forged" });
  for (const [action, targetId] of [
    ["billing.listReceipts", id],
    ["billing.listAccountItems", accountId],
    ["billing.getAccountStatement", accountId],
  ]) {
    expect(JSON.stringify(await asManager(action, { id: targetId }))).toContain("Forged");
    expect(
      JSON.stringify(await billing.as(payer)(action, { id: targetId })),
    ).not.toContain("Forged");
  }
});

it("finds invoices by a part of their number or their payer's name", async () => {
  const { id: buildingId, asManager, charge } = await billing.openHouse();
  const [first, second] = [
    await charge(1, "Ida Müller (Ltd.)"),
    await charge(2, "Bob Baker"),
  ];
  const find = async (q) =>
    (await asManager("billing.listInvoices", { buildingId, q })).items.map(
      ({ id }) => id,
    );
  expect(await find(second.number.slice(1).toLowerCase())).toEqual([second.id]);
  expect(await find("MÜLLER (")).toEqual([first.id]);
  expect(await find(".*")).toEqual([]);
});
