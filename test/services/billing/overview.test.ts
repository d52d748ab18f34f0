/** Tests the billing overview of a building: arrears by age, monthly totals and uncharged fees. */
import { expect, it } from "@jest/globals";
import { DAY_MS } from "#backbone/basics";
import { toLocalDate } from "#shared/days";
import { classifyAge } from "../../../services/billing/features/reports/receivables.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();
const today = () => toLocalDate(billing.clock(), "Europe/Berlin");
const day = (days = 0) => today().add({ days }).toString();
const month = (months = 0) => today().toPlainYearMonth().add({ months }).toString();
const overview = (buildingId: string) =>
  billing.call("billing.getOverview", { buildingId });
const reason = "As agreed.";

it.each([
  [-40, "not_due"],
  [0, "not_due"],
  [0.01, "up_to_30"],
  [30, "up_to_30"],
  [30.01, "up_to_60"],
  [90, "up_to_90"],
  [900, "over_90"],
])("classifies a debt %d days after its due date as %s", (days, age) => {
  expect(classifyAge(new Date(0), new Date(days * DAY_MS))).toBe(age);
});

it("the overview's totals match the debtor and receivable lists, and a write-off does not count as received", async () => {
  const { id, asManager, charge } = await billing.openHouse();
  await (await billing.openHouse()).charge(99_900);
  const charged = month();
  const [fee, lost, wrong] = [
    await charge(30_000),
    await charge(5_000, "Ben Gone"),
    await charge(700, "Cy Wrong"),
  ];
  await asManager("billing.createReceipt", {
    id: fee.id,
    way: "cash",
    day: day(),
    amount: 10_000,
  });
  await asManager("billing.creditInvoice", { id: fee.id, amount: 2_000, reason });
  await asManager("billing.creditInvoice", { id: wrong.id, reason });
  await asManager("billing.createWriteOff", { id: lost.accountId, day: day(), reason });
  await asManager("billing.createOpeningBalance", {
    id: wrong.accountId,
    day: day(-100),
    amount: 900,
  });
  await billing.clock.advance(
    Date.parse(fee.dueAt) - billing.clock().getTime() + 35 * DAY_MS,
  );
  await charge(400, "Di New");

  const [{ arrears, months }] = (await overview(id)).currencies;
  expect(arrears.map(({ open }) => open)).toEqual([400, 0, 18_000, 0, 900]);
  expect(months.filter((monthTotals) => monthTotals.charged > 0)).toEqual([
    { month: charged, charged: 33_000, received: 10_000 },
    { month: month(), charged: 400, received: 0 },
  ]);
  expect((await asManager("billing.listDebtors", { id })).totals).toMatchObject([
    { open: 19_300, overdue: 18_900 },
  ]);
  expect((await asManager("billing.listReceivables", { id })).items).toMatchObject([
    { name: "Cy Wrong", number: null, age: "over_90", open: 900 },
    { name: "Ida Test", number: fee.number, age: "up_to_60", open: 18_000 },
    { name: "Di New", age: "not_due", open: 400 },
  ]);
  expect(
    (await asManager("billing.listReceivables", { id, month: charged })).items,
  ).toMatchObject([
    { charged: 28_000, received: 10_000 },
    { charged: 5_000, received: 0, open: 0 },
  ]);
});

it("lists a month as uncharged until its fees are issued, and again after those invoices are cancelled by credit notes", async () => {
  const { id, asManager, addUnit } = await billing.openHouse();
  addUnit("A1", { name: "Ida Test" });
  const periods = [month(-1), month()];
  const plan = await asManager("billing.createPlan", {
    id,
    name: "Fee",
    basis: "unit",
    amount: 20_000,
    interval: "month",
    from: `${periods[0]}-01`,
  });
  const uncharged = async () =>
    (await overview(id)).uncharged.map(({ period }) => period);
  expect(await uncharged()).toEqual(periods);
  const run = await asManager("billing.createRun", { id: plan.id, period: periods[0] });
  expect(await uncharged()).toEqual(periods);
  expect((await overview(id)).currencies).toEqual([]);
  await asManager("billing.issueRun", { id: run.id });
  expect(await uncharged()).toEqual([month()]);
  expect((await overview(id)).currencies[0].months.at(-2)).toMatchObject({
    month: periods[0],
    charged: 20_000,
  });
  await asManager("billing.creditRun", { id: run.id, reason });
  expect(await uncharged()).toEqual(periods);
});
