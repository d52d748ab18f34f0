/**
 * Tests fourteen months of one building's books against a model that only adds up charges and payments. At the end,
 * hledger reads the exported journal, and must find the model's balances for the end of every month.
 */
import { execFileSync } from "node:child_process";
import { expect, it } from "@jest/globals";
import { addDays } from "#shared/days";
import { aptInstall } from "../../cli/system/apt.ts";
import { which } from "../../cli/system/processes.ts";
import { type BankLine, setUpBookkeeper } from "../support/fixtures/bookkeeper.ts";

if (!which("hledger")) await aptInstall("hledger");

const desk = await setUpBookkeeper("2089-12-28");
const { house, ann, building, on, get, send, post, upload, mailsTo } = desk;

const MONTHS = Array.from({ length: 14 }, (_, index) =>
  Temporal.PlainYearMonth.from("2090-01").add({ months: index }).toString(),
);
const getLastDay = (month) =>
  Temporal.PlainYearMonth.from(month).toPlainDate({ day: 31 }).toString();
const BUDGET = 120_000;
const REMINDER_FEE = 500;

/**
 * Returns each owner's share in a month. Sam sells to Bea from May on, Rita's flat is joined to Dirk's from October on,
 * and Nora's is added in 2091.
 */
const listShares = (month) => ({
  Ann: 100,
  [month < "2090-05" ? "Sam" : "Bea"]: 200,
  ...(month < "2090-10" ? { Dirk: 200, Rita: 100 } : { Dirk: 300 }),
  ...(month >= "2091-01" && { Nora: 200 }),
});
function computeFees(month) {
  const shares = Object.entries(listShares(month));
  const totalShares = shares.reduce((sum, [, share]) => sum + share, 0);
  return Object.fromEntries(
    shares.map(([name, share]) => [name, (BUDGET * share) / totalShares]),
  );
}
/** The model's entries. A positive amount is a charge, and a negative one reduces the debt. */
const model = [];
const addToModel = (day, name, amount) => model.push({ day, name, amount });
function computeBalances(day) {
  const owed = {};
  for (const entry of model)
    if (entry.day <= day) owed[entry.name] = (owed[entry.name] ?? 0) + entry.amount;
  return Object.fromEntries(Object.entries(owed).filter(([, sum]) => sum !== 0));
}

await send("PATCH", `${building}/billing`, {
  country: "DE",
  reminderDays: [7],
  reminderFees: [REMINDER_FEE],
});
await send("PUT", `${building}/bank-account`, {
  firstDay: "2089-12-28",
  openingBalance: 0,
});
await send("PATCH", `/units/${house.unitId}`, { share: 100 });
await send("PUT", `${building}/fee-units`, {
  units: [{ unitId: house.unitId, holders: [{ payerId: ann.id }] }],
});
const [units, contacts] = [{}, {}];
async function addFlat(name, share, more = {}) {
  units[name] = (
    await post(`${building}/units`, { name: `Flat of ${name}`, share, ...more })
  ).id;
  const owner = { name, email: `${name.toLowerCase()}@example.com`, relation: "owner" };
  contacts[name] = (await post(`/units/${units[name]}/contacts`, owner)).id;
}
for (const [name, share] of Object.entries({ Sam: 200, Dirk: 200, Rita: 100 }))
  await addFlat(name, share);
await post(`${building}/charge-plans`, {
  name: "House fee",
  basis: "share",
  amount: BUDGET,
  interval: "month",
  dueDay: 10,
  from: "2090-01-01",
  automatic: "issue",
});
const findAccountId = async (name) =>
  (await get(`${building}/payer-accounts`)).items.find((account) => account.name === name)
    .id;

/** The bank's transfers that the manager has not imported yet. */
let unbooked: BankLine[] = [];
function transfer(day, name, amount) {
  unbooked.push([day, amount, `House fee of ${name}, ${day}`]);
  addToModel(day, name, -amount);
}
async function bookBank() {
  await upload("csv", unbooked);
  unbooked = [];
  for (const { id, text } of (await get(`${building}/transfers?status=open`)).items)
    await post(`/transfers/${id}/assign`, {
      parts: [{ accountId: await findAccountId(/of (\w+)/.exec(text)[1]) }],
    });
}

/** What the manager enters on the 5th of each month. */
const LATE_ENTRIES = {
  "2090-02": async () => {
    await post(
      `${building}/opening-balances/import?day=2090-01-01`,
      "Wohnung;Rückstand\nFlat of Dirk;750,00",
      "text/csv",
    );
    addToModel("2090-01-01", "Dirk", 75_000);
  },
  // Ann did not pay her fee for February, so the reminder fee of 3 March stays.
  "2090-03": () => addToModel("2090-03-03", "Ann", REMINDER_FEE),
  "2090-04": async () => {
    const sheet =
      "unit,text,amount,due\nFlat of Sam,Heating,60.00,2090-04-28\nFlat of Rita,Heating,-45.00,2090-04-28";
    await post(
      `/charge-runs/${(await post(`${building}/charges/import`, sheet, "text/csv")).runId}/issue`,
    );
    addToModel("2090-04-05", "Sam", 6_000);
    addToModel("2090-04-05", "Rita", -4_500);
  },
  // Ann paid in cash in June. Recording that cancels the reminder fee of 3 July.
  "2090-07": async () =>
    post(`/payer-accounts/${await findAccountId("Ann")}/receipts`, {
      way: "cash",
      day: "2090-06-08",
      amount: computeFees("2090-06").Ann,
    }),
  "2090-12": async () => {
    await post(`/payer-accounts/${await findAccountId("Dirk")}/write-offs`, {
      day: "2090-11-30",
      reason: "Insolvent.",
    });
    addToModel("2090-11-30", "Dirk", -computeBalances("2090-11-30").Dirk);
  },
};
/** What the manager enters on the 2nd of each month, before importing the bank statement. */
const EARLY_ENTRIES = {
  "2090-06": async () => {
    await send("PATCH", `/contacts/${contacts.Sam}`, { to: "2090-04-30" });
    await post(`/units/${units.Sam}/contacts`, {
      name: "Bea",
      relation: "owner",
      from: "2090-05-01",
    });
    await post(`${building}/fee-corrections`);
  },
};
/** What the manager enters on the 20th, when the month's fees are already issued. These changes have no date. */
const UNDATED_ENTRIES = {
  "2090-09": async () => {
    await post(`/units/${units.Rita}/retire`, { affected: { contacts: 1 } });
    await send("PATCH", `/units/${units.Dirk}`, { share: 300 });
  },
  "2090-12": () => addFlat("Nora", 200),
};
/** The server is off from 28 October to 2 December, so November is issued late. */
const DOWNTIME_MONTH = "2090-11";

async function close(month) {
  const until = getLastDay(month);
  const check = await get(`${building}/period-check?until=${until}`);
  expect([
    month,
    check.warnings.filter((warning) => warning !== "bank_unproven"),
  ]).toEqual([month, month === DOWNTIME_MONTH ? ["fees_booked_later"] : []]);
  await post(`${building}/periods`, { until });
  const debts = Object.entries(computeBalances(until)).filter(([, sum]) => sum > 0);
  const { items } = await get(`${building}/debtors?date=${until}`);
  expect(Object.fromEntries(items.map(({ name, open }) => [name, open]))).toEqual(
    Object.fromEntries(debts),
  );
}

it.each(MONTHS)(
  "the bookkeeping of %s succeeds, and its closed months have the same balances as an independent calculation",
  async (month) => {
    const monthIndex = MONTHS.indexOf(month);
    for (const [name, fee] of Object.entries(computeFees(month)))
      addToModel(month === DOWNTIME_MONTH ? "2090-12-02" : `${month}-02`, name, fee);
    if (month !== DOWNTIME_MONTH) {
      await on(`${month}-02`);
      await EARLY_ENTRIES[month]?.();
      if (monthIndex > 0) await bookBank();
      await on(`${month}-03`);
      await on(`${month}-05`);
      await LATE_ENTRIES[month]?.();
      // Closes the month before last. A month stays open during the next one, in which its late entries arrive.
      if (monthIndex > 1) await close(MONTHS[monthIndex - 2]);
      await on(`${month}-20`);
      await UNDATED_ENTRIES[month]?.();
      if (month === "2090-10") await on("2090-10-28");
    }
    for (const [name, fee] of Object.entries(computeFees(month))) {
      if (name === "Dirk" || (name === "Ann" && month === "2090-02")) continue;
      if (name === "Ann" && month === "2090-06") addToModel("2090-06-08", name, -fee);
      else
        transfer(
          `${month}-08`,
          name,
          name === "Ann" && month === "2090-03" ? 2 * fee + REMINDER_FEE : fee,
        );
    }
    unbooked.push([`${month}-27`, -9_000 - monthIndex, "Water"]);
  },
);

it("a debtor gets about one reminder a month, and a punctual payer gets none", async () => {
  const count = async (email) =>
    (await mailsTo(email)).filter((subject) => subject.startsWith("Reminder")).length;
  expect(await count("dirk@example.com")).toBeGreaterThan(9);
  expect(await count("dirk@example.com")).toBeLessThan(16);
  expect(await count("rita@example.com")).toBe(0);
});

it("the accounting tool hledger computes the expected month-end balances from the exported journal", async () => {
  await on("2091-03-02");
  await bookBank();
  const rows = desk.rowsOf(
    await get(`${building}/journal.csv?from=2090-01-01&to=2091-02-28`),
  );
  const journal = [...Map.groupBy(rows, ({ entry }) => entry).values()]
    .map((lines) =>
      [
        `${lines[0].day} ${lines[0].what}`,
        ...lines.map(
          ({ account, name, debit, credit }) =>
            `  ${account}${account === "receivable" ? `:${name}` : ""}  ${debit || `-${credit}`}`,
        ),
      ].join("\n"),
    )
    .join("\n\n");
  // Computes balances with hledger, which also rejects any entry that does not balance.
  const balances = (account, day) => {
    const args = ["-f", "-", "balance", account, "--flat", "-N", "-O", "csv"];
    const end = addDays(day, 1);
    const found = desk.rowsOf(
      execFileSync("hledger", [...args, "-e", end], {
        input: journal,
        encoding: "utf8",
      }),
    );
    return Object.fromEntries(
      found.map((row) => [
        row.account.replace("receivable:", ""),
        Math.round(Number(row.balance) * 100),
      ]),
    );
  };
  for (const day of MONTHS.map(getLastDay))
    expect([day, balances("receivable", day)]).toEqual([day, computeBalances(day)]);
  expect(balances("revenue", "2091-02-28")).toEqual({
    revenue: -(MONTHS.length * BUDGET + REMINDER_FEE + 6_000 - 4_500),
  });
  expect(balances("unallocated", "2091-02-28")).toEqual({});
});
