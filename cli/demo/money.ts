/** Three months of house fees and bank statements in a building of the demo. */
import type { DateTime } from "luxon";
import { PEOPLE } from "./accounts.ts";
import type { Account } from "./client.ts";
import type { House } from "./houses.ts";
import type { Past } from "./past.ts";
import { eventually } from "./repeat.ts";
import type { Stage } from "./stage.ts";

const PLAN = { name: "House fee", basis: "share", interval: "month", dueDay: 10 };

/** With their shares of the monthly fee. */
const EXPENSES = [
  { day: 8, name: "City Utilities", text: "Heating and water", share: 0.482 },
  { day: 15, name: "Spree Insurance", text: "Building insurance", share: 0.0885 },
  { day: 31, name: "Linden Property Management", text: "Management", share: 0.116 },
];

interface Books {
  past: Past;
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
  past,
  manager,
  buildingIds,
  today,
}: Stage & { past: Past }): Promise<void> {
  for (const [house, buildingId] of buildingIds)
    await seedBooks({ past, manager, house, buildingId }, today);
}

/** It waits for the running nodes to book the statements, so that nobody who has paid is reminded. */
export async function startReminders({ manager, buildingIds }: Stage): Promise<void> {
  for (const id of buildingIds.values()) {
    await eventually("The booking of the statements", async () => {
      const { items } = await manager.call(
        "GET",
        `/buildings/${id}/transfers?status=new`,
      );
      return items.length === 0 || undefined;
    });
    await manager.call("PATCH", `/buildings/${id}/billing`, { reminderDays: [7, 21] });
  }
}

/** Adds only what is missing. */
async function seedBooks(books: Books, today: DateTime): Promise<void> {
  const { past, manager, house, buildingId } = books;
  const building = `/buildings/${buildingId}`;
  const first = today.startOf("month").minus({ months: 2 });
  const planId = await ensurePlan(books, first.toFormat("yyyy-MM-dd"));
  const { items: uploaded } = await manager.call("GET", `${building}/statements`);
  let balance = house.openingBalance;
  for (let months = 0; months < house.months; months++) {
    const month = first.plus({ months });
    const isCurrent = month.hasSame(today, "month");
    const lastDay = (isCurrent ? today : month.endOf("month")).day;
    const invoices = await chargeFees(books, planId, month);
    const lines = ["day;name;text;amount;balance"];
    for (const { day, name, text, amount } of listEntries(
      house,
      invoices,
      months === house.months - 1,
    )) {
      balance += amount;
      const date = month.set({ day: Math.min(day, lastDay) }).toISODate();
      lines.push([date, name, text, formatEuros(amount), formatEuros(balance)].join(";"));
    }
    const name = `statement-${month.toFormat("yyyy-MM")}.csv`;
    if (uploaded.some((one: { name: string }) => one.name === name)) continue;
    const at = month.plus({ months: 1, hours: 8 });
    const file = Buffer.from(lines.join("\n"));
    await past.call({ at, by: manager, file }, "billing.importStatement", {
      id: buildingId,
      name,
    });
  }
}

const formatEuros = (cents: number): string => (cents / 100).toFixed(2).replace(".", ",");

/** The plan is made last, so where it exists, the books are set up. @returns its id */
async function ensurePlan(
  { manager: { call }, house, buildingId }: Books,
  firstDay: string,
): Promise<string> {
  const building = `/buildings/${buildingId}`;
  const { items } = await call("GET", `${building}/charge-plans`);
  const known = items.find(({ name }: typeof PLAN) => name === PLAN.name);
  if (known) return known.id;
  const { place, iban, prefix, openingBalance, debtor, monthlyFee: amount } = house;
  await call("PATCH", `${building}/billing`, {
    ownerName: `${place.name} Owners`,
    country: "DE",
    currency: "EUR",
    iban,
    prefix,
  });
  await call("PUT", `${building}/bank-account`, { firstDay, openingBalance });
  await call("POST", `${building}/opening-balances/import?day=${firstDay}`, {
    rows: [debtor],
  });
  return (
    await call("POST", `${building}/charge-plans`, { ...PLAN, amount, from: firstDay })
  ).id;
}

/** One by one, because the job that issues a whole run belongs to the running nodes, whose day is today. */
async function chargeFees(
  { past, manager, buildingId }: Books,
  planId: string,
  month: DateTime,
): Promise<Invoice[]> {
  const when = { at: month.plus({ hours: 9 }), by: manager };
  const run = await past.call(when, "billing.createRun", {
    id: planId,
    period: month.toFormat("yyyy-MM"),
  });
  const list = async (): Promise<Invoice[]> =>
    (
      await manager.call(
        "GET",
        `/invoices?buildingId=${buildingId}&runId=${run.id}&limit=100`,
      )
    ).items;
  for (const { id, status } of (await list()).toReversed())
    if (status === "draft") await past.call(when, "billing.issueInvoice", { id });
  return list();
}

function listEntries(
  { debtor, vagueTexts, monthlyFee }: House,
  invoices: readonly Invoice[],
  isLast: boolean,
): BankEntry[] {
  // The resident's newest invoice is left for whoever tries the demo to pay.
  const unpaid = isLast ? [debtor.name, PEOPLE.resident.displayName] : [debtor.name];
  const payments = invoices
    .filter(({ buyer }) => !unpaid.includes(buyer.name))
    .map(({ buyer: { name }, total, reference }, index) => ({
      day: 2 + Math.floor(index / 4),
      name,
      text: (isLast && vagueTexts[name]) || reference,
      amount: total,
    }));
  const expenses = EXPENSES.map(({ share, ...entry }) => ({
    ...entry,
    amount: -Math.round(share * monthlyFee),
  }));
  return [...payments, ...expenses];
}
