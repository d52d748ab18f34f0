/**
 * A building is charged for three months. Its manager hears of each fact on any day, before or after it has happened,
 * and confirms whatever correction is offered. On every open day, each payer must owe what a model says that knows
 * all facts from the start and prices day by day.
 */
import { expect } from "@jest/globals";
import fc from "fast-check";
import { dayIn, dayPlus } from "../../../services/billing/basics/days.ts";
import { nextBegin } from "../../../services/billing/house-fees/calendar.ts";

const DAYS = 85;
const CLOSE = { on: 45, until: 20 };
const AMOUNTS = { unit: 30_000, share: 120_000, area: 600 };
/** The share, and the area in square metres. */
const SIZES = [50, 70, 80];
/** Sam sells the first flat to Bea. Olga owns the second with Otto, and Rita's is removed. */
const OWNERS = ["Sam", "Olga", "Rita"];
/** Each part of a month is rounded by itself. */
const ROUNDING = 10;

const heard = fc.integer({ min: 0, max: DAYS });
const day = fc.integer({ min: 5, max: DAYS });
const fact = (kind, more = {}) => fc.record({ kind: fc.constant(kind), heard, ...more });
const some = (one, maxLength, selector) => fc.uniqueArray(one, { maxLength, selector });
const often = (one) => fc.option(one, { freq: 4, nil: [] });

export const feeStory = fc.record({
  basis: fc.constantFrom("unit", "share", "share", "area"),
  closes: fc.boolean(),
  facts: fc
    .tuple(
      often(fact("sale", { day })),
      often(fact("removal", { day })),
      often(fact("address")),
      fc.option(fact("overcharge"), { freq: 2, nil: [] }),
      some(
        fact("rename", { who: fc.constantFrom("Sam", "Olga", "Otto") }),
        3,
        (one) => one.who,
      ),
      some(
        fact("resize", { day, flat: fc.nat(1), size: fc.integer({ min: 81, max: 200 }) }),
        3,
        (one) => one.day,
      ),
      some(
        fact("goodwill", { flat: fc.nat(2), amount: fc.integer({ min: 101, max: 999 }) }),
        2,
        (one) => one.flat,
      ),
    )
    .map((all) => all.flat()),
});

const monthOf = (date) => date.slice(0, 7);
const lengthOf = (date) => Number(dayPlus(nextBegin("month", date), -1).slice(8));

/** What each person is charged for a month. */
function priceMonth({ basis, facts }, toDay, month) {
  const [sale, removal] = ["sale", "removal"].map((kind) =>
    facts.find((one) => one.kind === kind),
  );
  const resizes = facts
    .filter(({ kind }) => kind === "resize")
    .sort((a, b) => a.day - b.day);
  const owed = { Sam: 0, Bea: 0, Olga: 0, Rita: 0 };
  for (let day = 0; monthOf(toDay(day)) <= month; day++) {
    if (monthOf(toDay(day)) < month) continue;
    const sizes = SIZES.slice(0, day > removal?.day ? 2 : 3).map(
      (first, flat) =>
        resizes.findLast((one) => one.flat === flat && one.day <= day)?.size ?? first,
    );
    const sum = sizes.reduce((a, b) => a + b);
    for (const [flat, size] of sizes.entries()) {
      const factor = { unit: 1, share: size / sum, area: size }[basis];
      const payer = flat === 0 && day >= sale?.day ? "Bea" : OWNERS[flat];
      owed[payer] += (AMOUNTS[basis] * factor) / lengthOf(toDay(day));
    }
  }
  return owed;
}

async function open({ openHouse, records, bill }, { basis, facts }, toDay) {
  const isOvercharged = facts.some(({ kind }) => kind === "overcharge");
  const house = await openHouse({
    basis,
    amount: (AMOUNTS[basis] * (isOvercharged ? 11 : 10)) / 10,
  });
  const { id, planId } = house;
  const flats = [];
  const contacts = {};
  for (const [at, name] of OWNERS.entries()) {
    const { unitId, contactId } = await house.addFlat(
      `${at}`,
      { name },
      { share: SIZES[at] },
    );
    flats.push(unitId);
    contacts[name] = contactId;
  }
  contacts.Otto = (await house.list(flats[1], { name: "Otto" })).id;
  await bill("putFeeUnits", {
    id,
    units: flats.map((unitId, at) => ({ unitId, area: SIZES[at] * 100 })),
  });
  const change = (who, fields) =>
    records("updateContact", { id: contacts[who], ...fields });
  const findFirstFee = async (flat) =>
    (await house.invoices()).find(
      ({ unitId, period }) => unitId === flats[flat] && period.from === toDay(0),
    );
  const runs = [];
  const steps = {
    charge: async ({ heard }) => runs.push(await house.charge(monthOf(toDay(heard)))),
    rename: ({ who }) => change(who, { name: `${who} Corrected` }),
    address: () => change("Olga", { email: "olga@example.com" }),
    async sale({ day }) {
      await change("Sam", { to: toDay(day - 1) });
      await house.list(flats[0], { name: "Bea", from: toDay(day) });
    },
    removal: ({ day }) =>
      records("retireUnit", {
        id: flats[2],
        affected: { contacts: 1 },
        lastDay: toDay(day),
      }),
    async resize({ flat, day, size }) {
      await records("updateUnit", {
        id: flats[flat],
        share: size,
        shareFrom: toDay(day),
      });
      await bill("putFeeUnits", {
        id,
        from: toDay(day),
        units: [{ unitId: flats[flat], area: size * 100 }],
      });
    },
    goodwill: async ({ flat, amount }) =>
      bill("creditInvoice", {
        id: (await findFirstFee(flat)).id,
        amount,
        reason: "Goodwill",
      }),
    /** The plan was a tenth too high. Sam's first fee is credited by hand. */
    async overcharge() {
      await bill("updatePlan", { id: planId, amount: AMOUNTS[basis] });
      const fee = await findFirstFee(0);
      await bill("creditInvoice", {
        id: fee.id,
        amount: Math.floor(fee.total / 11),
        reason: "Too much",
        isMistake: true,
      });
    },
    /** What is still charged by a plan's wrong amount is corrected run by run. */
    async finish() {
      for (const { id: runId, period } of runs)
        if (isOvercharged && (await house.preview(period)).mispriced > 0)
          await house.correct({ runId });
    },
    close: () => bill("closePeriod", { id, until: toDay(CLOSE.until) }),
  };
  return { ...house, steps };
}

export async function playFees(world, story): Promise<void> {
  const { billing, bill, travelTo } = world;
  const first = nextBegin("month", dayIn(billing.clock(), "Europe/Berlin"));
  const toDay = (day) => dayPlus(first, day);
  await travelTo(first);
  const house = await open(world, story, toDay);
  const readClosedDay = async () => {
    const date = toDay(CLOSE.until);
    const { items } = await bill("listDebtors", { id: house.id, date });
    const { lines } = await bill("buildingBalances", { id: house.id, date });
    return [
      items.map(({ accountId, open, overdue }) => [accountId, open, overdue]).sort(),
      lines.map(({ account, balance }) => [account, balance]),
    ];
  };
  const feeDays = Array.from({ length: DAYS }, (_, day) => day).filter((day) =>
    toDay(day).endsWith("-01"),
  );
  const all = [
    ...feeDays.map((heard) => ({ kind: "charge", heard })),
    ...story.facts,
    ...(story.closes ? [{ kind: "close", heard: CLOSE.on }] : []),
    { kind: "finish", heard: DAYS },
  ].sort((a, b) => a.heard - b.heard);
  let closed: unknown;
  for (const one of all) {
    await travelTo(toDay(one.heard));
    await house.steps[one.kind](one);
    if (one.kind === "close") closed = await readClosedDay();
    await house.correct();
  }
  if (closed) expect(await readClosedDay()).toEqual(closed);
  expect(await house.corrections()).toEqual([]);

  const entries = [
    ...feeDays.flatMap((day) =>
      Object.entries(priceMonth(story, toDay, monthOf(toDay(day)))).map(
        ([who, amount]) => ({ who, day: toDay(day), amount }),
      ),
    ),
    ...story.facts.flatMap(({ kind, flat, heard, amount }) =>
      kind === "goodwill"
        ? { who: OWNERS[flat], day: toDay(heard), amount: -amount }
        : [],
    ),
  ].filter(({ amount }) => amount !== 0);
  const accounts = await house.accounts();
  const nameOf = (who) =>
    story.facts.some((one) => one.who === who) ? `${who} Corrected` : who;
  expect(accounts.map(({ name }) => name).sort()).toEqual(
    [...new Set(entries.map(({ who }) => nameOf(who)))].sort(),
  );
  const sumUpTo = (lines, day) =>
    lines.reduce((sum, line) => (line.day <= day ? sum + line.amount : sum), 0);
  const faults = [];
  for (const { id, name } of accounts) {
    const { lines } = await bill("getAccountStatement", { id });
    const own = entries.filter(({ who }) => nameOf(who) === name);
    for (let day = story.closes ? CLOSE.until + 1 : 0; day <= DAYS; day++) {
      const [is, should] = [lines, own].map((some) =>
        Math.round(sumUpTo(some, toDay(day))),
      );
      if (Math.abs(is - should) > ROUNDING)
        faults.push(`${name} owes ${is} on day ${day}, not ${should}`);
    }
  }
  expect(faults.slice(0, 3)).toEqual([]);
}
