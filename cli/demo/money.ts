/** Creates up to three months of house fees and bank statements for each of the demo's buildings. */
import { PEOPLE } from "./accounts.ts";
import type { Backdater } from "./backdater.ts";
import type { Account } from "./client.ts";
import type { DemoContext } from "./context.ts";
import type { House } from "./houses.ts";
import { waitForValue } from "./retry.ts";

const PLAN = { name: "House fee", basis: "share", interval: "month", dueDay: 10 };

/** The building's monthly expenses. Each amount is the fraction `share` of the building's total monthly fee. */
const EXPENSES = [
  { day: 8, name: "City Utilities", text: "Heating and water", share: 0.482 },
  { day: 15, name: "Spree Insurance", text: "Building insurance", share: 0.0885 },
  { day: 31, name: "Linden Property Management", text: "Management", share: 0.116 },
];

interface BookkeepingContext {
  backdater: Backdater;
  manager: Account;
  house: House;
  buildingId: string;
}

interface Invoice {
  id: string;
  status: string;
  buyer: { name: string };
  total: number;
  reference: string;
}

interface BankEntry {
  day: number;
  name: string;
  text: string;
  amount: number;
}

export async function seedMoney({
  backdater,
  manager,
  buildingIds,
  today,
}: DemoContext & { backdater: Backdater }): Promise<void> {
  for (const [house, buildingId] of buildingIds)
    await seedAccounting({ backdater, manager, house, buildingId }, today);
}

/**
 * Turns on payment reminders. It first waits until the imported bank transfers have been processed, so that nobody who
 * has paid is reminded.
 */
export async function startReminders({
  manager,
  buildingIds,
}: DemoContext): Promise<void> {
  for (const id of buildingIds.values()) {
    await waitForValue("The booking of the statements", async () => {
      const { items } = await manager.call(
        "GET",
        `/buildings/${id}/transfers?status=new`,
      );
      return items.length === 0 || undefined;
    });
    await manager.call("PATCH", `/buildings/${id}/billing`, { reminderDays: [7, 21] });
  }
}

const toPeriod = (time: Temporal.ZonedDateTime): string =>
  time.toPlainDate().toPlainYearMonth().toString();

/**
 * Charges a building's monthly fees and imports a bank statement for each month. It skips what an interrupted attempt
 * to create the demo has already done.
 */
async function seedAccounting(
  context: BookkeepingContext,
  today: Temporal.ZonedDateTime,
): Promise<void> {
  const { backdater, manager, house, buildingId } = context;
  const buildingPath = `/buildings/${buildingId}`;
  const firstMonth = today.with({ day: 1 }).subtract({ months: 2 }).startOfDay();
  const planId = await ensurePlan(context, firstMonth.toPlainDate().toString());
  const { items: uploadedStatements } = await manager.call(
    "GET",
    `${buildingPath}/statements`,
  );
  let balance = house.openingBalance;
  for (let monthIndex = 0; monthIndex < house.months; monthIndex++) {
    const month = firstMonth.add({ months: monthIndex });
    const lastDay = toPeriod(month) === toPeriod(today) ? today.day : month.daysInMonth;
    const invoices = await chargeFees(context, planId, month);
    const lines = ["day;name;text;amount;balance"];
    for (const { day, name, text, amount } of listEntries(
      house,
      invoices,
      monthIndex === house.months - 1,
    )) {
      balance += amount;
      const date = month
        .toPlainDate()
        .with({ day: Math.min(day, lastDay) })
        .toString();
      lines.push([date, name, text, formatEuros(amount), formatEuros(balance)].join(";"));
    }
    const name = `statement-${toPeriod(month)}.csv`;
    if (uploadedStatements.some((statement: { name: string }) => statement.name === name))
      continue;
    const importedAt = month.add({ months: 1, hours: 8 });
    const file = Buffer.from(lines.join("\n"));
    await backdater.call(
      { at: importedAt, by: manager, file },
      "billing.importStatement",
      {
        id: buildingId,
        name,
      },
    );
  }
}

const formatEuros = (cents: number): string => (cents / 100).toFixed(2).replace(".", ",");

/**
 * Sets up the building's billing and creates its charge plan, unless the plan exists. The plan is created last, so its
 * existence shows that the whole setup is done.
 * @returns the plan's id
 */
async function ensurePlan(
  { manager: { call }, house, buildingId }: BookkeepingContext,
  firstDay: string,
): Promise<string> {
  const buildingPath = `/buildings/${buildingId}`;
  const { items } = await call("GET", `${buildingPath}/charge-plans`);
  const existingPlan = items.find(({ name }: typeof PLAN) => name === PLAN.name);
  if (existingPlan) return existingPlan.id;
  const { profile, iban, prefix, openingBalance, debtor, monthlyFee: amount } = house;
  await call("PATCH", `${buildingPath}/billing`, {
    ownerName: `${profile.name} Owners`,
    country: "DE",
    currency: "EUR",
    iban,
    prefix,
  });
  await call("PUT", `${buildingPath}/bank-account`, { firstDay, openingBalance });
  await call("POST", `${buildingPath}/opening-balances/import?day=${firstDay}`, {
    rows: [debtor],
  });
  return (
    await call("POST", `${buildingPath}/charge-plans`, {
      ...PLAN,
      amount,
      from: firstDay,
    })
  ).id;
}

/**
 * Creates one month's fee invoices, dated on the first of that month. The invoices are issued one by one. Issuing the
 * whole fee run (the month's batch of invoices) would use a background job, which would give them today's date.
 */
async function chargeFees(
  { backdater, manager, buildingId }: BookkeepingContext,
  planId: string,
  month: Temporal.ZonedDateTime,
): Promise<Invoice[]> {
  const callOptions = { at: month.add({ hours: 9 }), by: manager };
  const feeRun = await backdater.call(callOptions, "billing.createRun", {
    id: planId,
    period: toPeriod(month),
  });
  const listInvoices = async (): Promise<Invoice[]> =>
    (
      await manager.call(
        "GET",
        `/invoices?buildingId=${buildingId}&runId=${feeRun.id}&limit=100`,
      )
    ).items;
  for (const { id, status } of (await listInvoices()).toReversed())
    if (status === "draft")
      await backdater.call(callOptions, "billing.issueInvoice", { id });
  return listInvoices();
}

function listEntries(
  { debtor, unclearTransferTexts, monthlyFee }: House,
  invoices: readonly Invoice[],
  isLastMonth: boolean,
): BankEntry[] {
  // The demo resident's newest invoice stays unpaid, so that somebody who tries the demo can pay it.
  const nonPayers = isLastMonth
    ? [debtor.name, PEOPLE.resident.displayName]
    : [debtor.name];
  const payments = invoices
    .filter(({ buyer }) => !nonPayers.includes(buyer.name))
    .map(({ buyer: { name }, total, reference }, index) => ({
      day: 2 + Math.floor(index / 4),
      name,
      text: (isLastMonth && unclearTransferTexts[name]) || reference,
      amount: total,
    }));
  const expenses = EXPENSES.map(({ share, ...entry }) => ({
    ...entry,
    amount: -Math.round(share * monthlyFee),
  }));
  return [...payments, ...expenses];
}
