/**
 * Checks that billing's results don't depend on the order in which facts are entered. Three buildings go through the
 * same ten weeks. The first enters each fact on its day, and the others enter it later and in another order. In the
 * end, their books must agree on every day that is not closed.
 */
import { expect } from "@jest/globals";
import * as fc from "fast-check";
import { DAY_MS, newId } from "#backbone/basics";
import { addDays, toLocalDay } from "../../../services/billing/documents/basics/days.ts";
import {
  dayAfter,
  dayToPeriod,
  getNextPeriodStart,
} from "../../../services/billing/sources/house-fees/calendar.ts";

const DAYS = 70;
const FEE = 31_000;
/**
 * The payers. Sam sells his flat to Bea. Pia has a user account, so a reminder would cost her a fee, but she pays on
 * time.
 */
const NAMES = ["Sam Seller", "Bea Buyer", "Olaf Other", "Pia Punctual"];
const [SAM, BEA, , PIA] = NAMES;
const OPENING_DAY = 3;
const FEE_DAYS = [5, 35];
const CLOSE = { on: 45, until: 20 };
const reason = "As decided.";

const delays = fc.array(fc.integer({ min: 0, max: DAYS }), {
  minLength: 2,
  maxLength: 2,
});
const dated = (from = 0) => ({
  day: fc.integer({ min: from, max: DAYS - 1 }),
  name: fc.constantFrom(...NAMES.slice(0, 3)),
  delays,
});
const amount = fc.oneof(
  fc.constant(FEE),
  fc.integer({ min: 1, max: 500 }).map((n) => n * 100),
);

export const story = fc.record({
  openings: fc.array(fc.record({ amount: fc.integer({ min: -200, max: 600 }), delays }), {
    minLength: 3,
    maxLength: 3,
  }),
  payments: fc.array(
    fc.record({
      ...dated(),
      amount,
      kind: fc.constantFrom("cash", "bank", "mistaken cash", "mistaken bank"),
    }),
    { minLength: 3, maxLength: 8 },
  ),
  punctual: fc.array(fc.record({ kind: fc.constantFrom("cash", "bank"), delays }), {
    minLength: 2,
    maxLength: 2,
  }),
  writeOffs: fc.uniqueArray(fc.record(dated(OPENING_DAY)), {
    maxLength: 2,
    selector: ({ name }) => name,
  }),
  charges: fc.array(fc.record({ delays }), { minLength: 2, maxLength: 2 }),
  sale: fc.record({ day: fc.integer({ min: 1, max: DAYS - 1 }), delays }),
  closes: fc.boolean(),
});

function listFacts({ openings, payments, punctual, writeOffs, charges, sale }) {
  return [
    ...charges.map((entry, at) => ({ ...entry, kind: "charge", day: FEE_DAYS[at], at })),
    ...openings.flatMap((entry, at) =>
      entry.amount === 0
        ? []
        : {
            ...entry,
            kind: "opening",
            day: OPENING_DAY,
            name: NAMES[at],
            amount: entry.amount * 100,
          },
    ),
    { ...sale, kind: "sale" },
    // Adding the index varies the amounts, because billing treats equal payments on one day as duplicates.
    ...payments.map((entry, at) => ({ ...entry, amount: entry.amount + at })),
    ...punctual.map((entry, at) => ({
      ...entry,
      name: PIA,
      day: FEE_DAYS[at] + 1,
      amount: FEE,
    })),
    ...writeOffs.map((entry) => ({ ...entry, kind: "write-off" })),
  ];
}

/**
 * Decides on which day (`arrives`) and in which order a building enters each fact. A charge is always entered on its
 * own day, because that is its issue date. A mistake is undone within three weeks. A write-off applies to known debts,
 * so it waits for the opening balances, the sale, and the undoing of any mistake that hides a debt.
 */
function scheduleFacts(facts, house: number) {
  const entries = facts.map((fact) => {
    const delay = house && fact.delays[house - 1];
    const arrives = Math.min(DAYS, fact.day + (fact.kind === "charge" ? 0 : delay));
    return { ...fact, arrives, rank: delay };
  });
  const undos = entries
    .filter(({ kind }) => kind.startsWith("mistaken"))
    .map((mistake) => ({
      kind: "undo",
      mistake,
      arrives: Math.min(
        DAYS,
        mistake.arrives + (house && mistake.delays[2 - house] % 22),
      ),
      rank: DAYS + 1,
    }));
  const debts = entries.filter(({ kind }) => kind === "opening" || kind === "sale");
  for (const writeOff of entries.filter(({ kind }) => kind === "write-off")) {
    const isHidden = ({ mistake, arrives }) =>
      mistake.name === writeOff.name &&
      mistake.arrives <= writeOff.arrives &&
      writeOff.arrives < arrives;
    writeOff.rank = DAYS + 2;
    writeOff.arrives = Math.max(...[writeOff, ...debts].map(({ arrives }) => arrives));
    while (undos.some(isHidden)) writeOff.arrives++;
  }
  return [...entries, ...undos].sort((a, b) => a.rank - b.rank);
}

async function openScenarioHouse(billing, toDay) {
  const house = await billing.openHouse();
  const { id, asManager, addUnit, occupancy, upload } = house;
  const call = (action, params = {}) => asManager(`billing.${action}`, { id, ...params });
  await call("updateBillingSettings", {
    paymentDays: 2,
    reminderDays: [3],
    reminderFees: [500],
  });
  const userId = newId();
  billing.users.set(userId, { displayName: PIA, email: null });
  const units = [addUnit("1", { name: SAM }), addUnit("2", { name: NAMES[2] })];
  addUnit("3", { userId });
  const payers = [
    { name: SAM, unitId: units[0] },
    { name: BEA, unitId: units[0] },
    { name: NAMES[2], unitId: units[1] },
    { payerId: userId },
  ];
  const accounts = {};
  for (const [at, payer] of payers.entries())
    accounts[NAMES[at]] = (await call("createPayerAccount", payer)).id;
  const plan = await call("createPlan", {
    name: "Fee",
    basis: "unit",
    amount: FEE,
    interval: "month",
    from: "2020-01-01",
  });

  const cash = ({ name, day, amount }) =>
    call("createAccountReceipt", {
      id: accounts[name],
      way: "cash",
      day: toDay(day),
      amount,
      separate: true,
    });
  async function bank({ name, day, amount }) {
    const statement = await upload([
      {
        amount: (amount / 100).toFixed(2),
        day: toDay(day),
        text: newId(),
        name: "A bank",
      },
    ]);
    for (const transfer of (await call("listTransfers", { status: "open" })).items)
      await call("assignTransfer", {
        id: transfer.id,
        parts: [{ accountId: accounts[name] }],
      });
    return statement;
  }
  const entered = new Map();
  const steps = {
    cash,
    bank,
    "mistaken cash": cash,
    "mistaken bank": bank,
    undo: ({ mistake }) =>
      call(
        mistake.kind === "mistaken cash" ? "reverseAccountItem" : "withdrawStatement",
        {
          id: entered.get(mistake).id,
          reason,
        },
      ),
    async charge({ at }) {
      const period = dayToPeriod(
        "month",
        [toDay(0), getNextPeriodStart("month", toDay(0))][at],
      );
      await call("issueRun", {
        id: (await call("createRun", { id: plan.id, period })).id,
      });
    },
    opening: ({ name, day, amount }) =>
      call("createOpeningBalance", { id: accounts[name], day: toDay(day), amount }),
    "write-off": ({ name, day }) =>
      call("createWriteOff", { id: accounts[name], day: toDay(day), reason }).catch(
        (error) => expect(["INVOICE_PAID", "WRITE_OFF_ABOVE_DEBT"]).toContain(error.code),
      ),
    async sale({ day }) {
      const [sam] = occupancy.people;
      occupancy.people.push({ ...sam, name: BEA, from: toDay(day) });
      sam.to = toDay(day - 1);
      await call("correctFees");
    },
  };
  return {
    call,
    enter: async (fact) => entered.set(fact, await steps[fact.kind](fact)),
    /**
     * Returns the sum of each day's movements, by payer and by ledger account. Days before `firstOpenDay` are added to
     * that day.
     */
    async readBooks(firstOpenDay) {
      const sums = {};
      const add = (day, name, amount) => {
        const key = `${[day, firstOpenDay].sort()[1]} ${name}`;
        sums[key] = (sums[key] ?? 0) + amount;
        if (sums[key] === 0) delete sums[key];
      };
      for (const name of NAMES)
        for (const line of (await call("getAccountStatement", { id: accounts[name] }))
          .lines)
          add(line.day, name, line.amount);
      for (const { day, account, amount } of await billing.db
        .collection("postings")
        .find({ buildingId: id })
        .toArray())
        add(day, account.split(":")[0], amount);
      return sums;
    },
  };
}

export async function playInAnyOrder(billing, scenario): Promise<void> {
  const first = toLocalDay(billing.clock(), "Europe/Berlin");
  const toDay = (day: number) => addDays(first, day);
  const facts = listFacts(scenario);
  const houses = [];
  for (const at of [0, 1, 2])
    houses.push({
      ...(await openScenarioHouse(billing, toDay)),
      facts: scheduleFacts(facts, at),
    });
  const days = new Set([
    CLOSE.on,
    ...houses.flatMap(({ facts }) => facts.map(({ arrives }) => arrives)),
  ]);
  for (const day of [...days].sort((a, b) => a - b)) {
    await billing.clock.advance(
      Math.max(0, Date.parse(`${toDay(day)}T12:00Z`) - billing.clock().getTime()),
    );
    for (const { call, enter, facts } of houses) {
      for (const fact of facts) if (fact.arrives === day) await enter(fact);
      if (scenario.closes && day === CLOSE.on)
        await call("closePeriod", { until: toDay(CLOSE.until) });
    }
  }
  await billing.clock.advance(DAY_MS);
  const books = [];
  for (const { call, readBooks } of houses) {
    await call("updateBillingSettings", { reminderDays: [] });
    books.push(await readBooks(scenario.closes ? dayAfter(toDay(CLOSE.until)) : ""));
  }
  expect(books[1]).toEqual(books[0]);
  expect(books[2]).toEqual(books[0]);
}
