/**
 * Three months of house fees and bank statements in the demo building. Periods and payments lie in the past, but the API
 * dates an invoice itself, so only the debtor's opening balance is overdue at first.
 */
import type { DateTime } from "luxon";
import { type Account, eventually } from "./client.ts";
import { PEOPLE } from "./demo.ts";

const OPENING_BALANCE = 1_840_000;
const PLAN = { name: "House fee", basis: "share", amount: 550_000, interval: "month" };
/** Dieter Falk brings this debt along, and pays nothing. */
const DEBT = { unit: "A 3.02", name: "Dieter Falk", amount: 41_800 };
/** In the last month these payers quote no reference, so their transfers wait for the manager. */
const VAGUE_TEXTS: Record<string, string> = {
  "Jonas Weber": "Flat",
  "Sofia Rossi": "House money, thank you",
};

interface Invoice {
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

const EXPENSES: readonly BankEntry[] = [
  { day: 8, name: "City Utilities", text: "Heating and water", amount: -265_000 },
  { day: 15, name: "Spree Insurance", text: "Building insurance", amount: -48_650 },
  { day: 31, name: "Linden Property Management", text: "Management", amount: -64_000 },
];

/** Adds only what is missing. */
export async function seedMoney(
  manager: Account,
  buildingId: string,
  today: DateTime,
): Promise<void> {
  const building = `/buildings/${buildingId}`;
  const first = today.startOf("month").minus({ months: 2 });
  const planId = await ensurePlan(manager, building, first.toFormat("yyyy-MM-dd"));
  const { items: uploaded } = await manager.call("GET", `${building}/statements`);
  let balance = OPENING_BALANCE;
  for (const months of [0, 1, 2]) {
    const month = first.plus({ months });
    const period = month.toFormat("yyyy-MM");
    const isLast = month.hasSame(today, "month");
    const lastDay = (isLast ? today : month.endOf("month")).day;
    const invoices = await chargeFees(manager, planId, period);
    const lines = ["day;name;text;amount;balance"];
    for (const { day, name, text, amount } of listEntries(invoices, isLast)) {
      balance += amount;
      const date = month.set({ day: Math.min(day, lastDay) }).toISODate();
      lines.push([date, name, text, formatEuros(amount), formatEuros(balance)].join(";"));
    }
    const file = `statement-${period}.csv`;
    if (uploaded.some(({ name }: { name: string }) => name === file)) continue;
    await manager.call(
      "POST",
      `${building}/statements?name=${file}`,
      Buffer.from(lines.join("\n")),
    );
  }
}

const formatEuros = (cents: number): string => (cents / 100).toFixed(2).replace(".", ",");

/** The plan is made last, so where it exists, the books are set up. @returns its id */
async function ensurePlan(
  { call }: Account,
  building: string,
  firstDay: string,
): Promise<string> {
  const { items } = await call("GET", `${building}/charge-plans`);
  const known = items.find(({ name }: typeof PLAN) => name === PLAN.name);
  if (known) return known.id;
  await call("PATCH", `${building}/billing`, {
    ownerName: "Linden Court Owners",
    country: "DE",
    currency: "EUR",
    iban: "DE89370400440532013000",
    reminderDays: [7, 21],
  });
  await call("PUT", `${building}/bank-account`, {
    firstDay,
    openingBalance: OPENING_BALANCE,
  });
  await call("POST", `${building}/opening-balances/import?day=${firstDay}`, {
    rows: [DEBT],
  });
  return (await call("POST", `${building}/charge-plans`, { ...PLAN, from: firstDay })).id;
}

async function chargeFees(
  { call }: Account,
  planId: string,
  period: string,
): Promise<Invoice[]> {
  const { id, buildingId } = await call("POST", `/charge-plans/${planId}/runs`, {
    period,
  });
  await call("POST", `/charge-runs/${id}/issue`);
  const isIssued = async () =>
    (await call("GET", `/charge-runs/${id}`)).status === "issued" || undefined;
  await eventually(`The last invoice of ${period}`, isIssued, 120);
  return (await call("GET", `/invoices?buildingId=${buildingId}&runId=${id}&limit=100`))
    .items;
}

function listEntries(invoices: readonly Invoice[], isLast: boolean): BankEntry[] {
  // The resident's newest invoice is left for whoever tries the demo to pay.
  const unpaid = isLast ? [DEBT.name, PEOPLE.resident.displayName] : [DEBT.name];
  const payments = invoices
    .filter(({ buyer }) => !unpaid.includes(buyer.name))
    .map(({ buyer: { name }, total, reference }, index) => ({
      day: 2 + Math.floor(index / 4),
      name,
      text: (isLast && VAGUE_TEXTS[name]) || reference,
      amount: total,
    }));
  return [...payments, ...EXPENSES];
}
