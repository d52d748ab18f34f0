/**
 * A building is charged for three months. Its manager hears of each fact on any day, before or after it has happened,
 * may get it wrong at first and undo that, and confirms whatever correction is offered. On every open day, each payer
 * must owe what a model says that knows all facts from the start, no mistake, and prices day by day.
 */
import { expect } from "@jest/globals";
import fc from "fast-check";
import { addDays, toLocalDay } from "../../../services/billing/basics/days.ts";
import { getNextPeriodStart } from "../../../services/billing/house-fees/calendar.ts";

const DAYS = 85;
const CLOSE = { on: 45, until: 20 };
const AMOUNTS = { unit: 30_000, share: 120_000, area: 600 };
/** The share, and the area in square metres. */
const SIZES = [50, 70, 80];
/** Sam sells the first flat to Bea. Olga owns the second with Otto, who pays once she has left, and Rita's is removed. */
const OWNERS = ["Sam", "Olga", "Rita"];
/** Rita's corrected first day, which lies before the day of every other fact. */
const LATEST_START = 2;
const OPENING = 5_000;
/** Each part of a month is rounded by itself. */
const ROUNDING = 10;

const heard = fc.integer({ min: 0, max: DAYS });
const day = fc.integer({ min: 5, max: DAYS });
const fact = (kind, more = {}) => fc.record({ kind: fc.constant(kind), heard, ...more });
const some = (one, maxLength, selector) => fc.uniqueArray(one, { maxLength, selector });
const often = (one) => fc.option(one, { freq: 4, nil: [] });

const amount = fc.integer({ min: 101, max: 999 });
/** The step was taken `lasted` days earlier with another day or size, and is undone when the fact is heard. */
const mistake = fc.option(fc.record({ lasted: fc.nat(40), day }), { freq: 2 });
/** If it is not true, it was only a mistake. */
const undoable = (kind, more = {}) =>
  fact(kind, { mistake, isTrue: fc.constantFrom(true, true, false), ...more });

export const feeStory = fc.record({
  basis: fc.constantFrom("unit", "share", "share", "area"),
  closes: fc.boolean(),
  /** Opening balances are imported twice, while the first fees are issued. */
  imports: fc.boolean(),
  /** Sam's days after a sale in the first month are credited by hand, before the sale is recorded. */
  creditsDays: fc.boolean(),
  facts: fc
    .tuple(
      often(
        undoable("sale", {
          day: fc.oneof(day, fc.integer({ min: 5, max: 27 })),
          isTypedOver: fc.boolean(),
          isSaid: fc.boolean(),
        }),
      ),
      often(fact("leaving", { day, mistake })),
      often(fact("lateStart", { day: fc.integer({ min: 1, max: LATEST_START }) })),
      often(undoable("removal", { day, isDatedAtFirst: fc.boolean() })),
      often(undoable("address")),
      fc.option(fact("overcharge"), { freq: 2, nil: [] }),
      some(
        undoable("rename", { who: fc.constantFrom("Sam", "Olga", "Otto") }),
        3,
        (one) => one.who,
      ),
      some(
        undoable("purchaseDay", { who: fc.constantFrom("Olga", "Otto") }),
        2,
        (one) => one.who,
      ),
      some(
        fact("resize", {
          day,
          mistake,
          flat: fc.nat(1),
          size: fc.integer({ min: 81, max: 200 }),
        }),
        3,
        (one) => one.day,
      ),
      some(fact("goodwill", { flat: fc.nat(2), amount }), 2, (one) => one.flat),
      some(undoable("writeOff", { flat: fc.nat(2), amount }), 2, (one) => one.flat),
    )
    .map((all) => all.flat())
    // Sam's entry can't be corrected once it is Bea's.
    .map((all) =>
      all.filter(({ who }) => who !== "Sam" || !all.some((one) => one.isTypedOver)),
    )
    // Nor can Rita's once her flat is removed.
    .map((all) => {
      const removal = all.find(({ kind }) => kind === "removal");
      const until = removal ? removal.heard - (removal.mistake?.lasted ?? 0) : DAYS;
      return all.filter(({ kind, heard }) => kind !== "lateStart" || heard < until);
    }),
});

const monthOf = (date) => date.slice(0, 7);
const lengthOf = (date) =>
  Number(addDays(getNextPeriodStart("month", date), -1).slice(8));

/** What each person is charged for a month. */
function priceMonth({ basis, facts }, toDay, month) {
  const [sale, removal, leaving, lateStart] = [
    "sale",
    "removal",
    "leaving",
    "lateStart",
  ].map((kind) => facts.find((one) => one.kind === kind));
  const resizes = facts
    .filter(({ kind }) => kind === "resize")
    .sort((a, b) => a.day - b.day);
  const owed = { Sam: 0, Bea: 0, Olga: 0, Otto: 0, Rita: 0 };
  for (let day = 0; monthOf(toDay(day)) <= month; day++) {
    if (monthOf(toDay(day)) < month) continue;
    const sizes = SIZES.slice(0, day > removal?.day ? 2 : 3).map(
      (first, flat) =>
        resizes.findLast((one) => one.flat === flat && one.day <= day)?.size ?? first,
    );
    const sum = sizes.reduce((a, b) => a + b);
    for (const [flat, size] of sizes.entries()) {
      const factor = { unit: 1, share: size / sum, area: size }[basis];
      if (flat === 2 && day < lateStart?.day) continue;
      const payer =
        [day >= sale?.day && "Bea", day > leaving?.day && "Otto"][flat] || OWNERS[flat];
      owed[payer] += (AMOUNTS[basis] * factor) / lengthOf(toDay(day));
    }
  }
  return owed;
}

async function open({ openHouse, records, bill }, { basis, facts, imports }, toDay) {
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
      ({ unitId, period }) =>
        unitId === flats[flat] && period.from <= toDay(LATEST_START),
    );
  const runs = [];
  const writeOffs = [];
  async function importBalances() {
    const rows = OWNERS.map((_, at) => ({ unit: `${at}`, amount: OPENING }));
    await bill("importOpeningBalances", { id, day: toDay(0), rows });
  }
  const steps = {
    async charge({ heard }) {
      const run = await house.draft(monthOf(toDay(heard)));
      const beside = imports && heard === 0 ? [importBalances(), importBalances()] : [];
      await Promise.all([bill("issueRun", { id: run.id }), ...beside]);
      runs.push(run);
    },
    rename: ({ who }) => change(who, { name: `${who} Corrected` }),
    address: () => change("Olga", { email: "olga@example.com" }),
    purchaseDay: ({ who }) =>
      change(who, { from: who === "Otto" ? "2015-05-01" : "2018-05-01" }),
    leaving: ({ day }) => change("Olga", { to: toDay(day) }),
    /** One save corrects Rita's name and her first day. Nobody owes the days before. */
    lateStart: ({ day }) =>
      change("Rita", { name: "Rita Corrected", from: toDay(day), isSamePerson: true }),
    async unusedDays({ day }) {
      const { id, total } = await findFirstFee(0);
      const amount = Math.floor(total * (1 - day / lengthOf(toDay(0))));
      await bill("creditInvoice", { id, amount, reason: "Sold", isMistake: true });
    },
    async sale({ day, isTypedOver, isSaid }) {
      const buyer = { name: "Bea", from: toDay(day) };
      if (isTypedOver)
        return change("Sam", { ...buyer, ...(isSaid && { isSamePerson: false }) });
      await change("Sam", { to: toDay(day - 1) });
      contacts.Bea = (await house.list(flats[0], buyer)).id;
    },
    async removal({ day, isMistake, isDatedAtFirst }) {
      const { affected } = await records("previewUnitRetirement", { id: flats[2] });
      const dated = (!isMistake || isDatedAtFirst) && { lastDay: toDay(day) };
      await records("retireUnit", { id: flats[2], affected, ...dated });
    },
    async writeOff({ flat, amount, heard }) {
      const { id: invoiceId, accountId: id } = await findFirstFee(flat);
      const asked = { id, invoiceId, amount, day: toDay(heard), reason: "Hopeless" };
      writeOffs[flat] = await bill("createWriteOff", asked);
    },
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
  const undos = {
    rename: ({ who }) => change(who, { name: who }),
    address: () => change("Olga", { email: null }),
    purchaseDay: ({ who }) => change(who, { from: null }),
    async sale({ isTypedOver }) {
      if (isTypedOver) return change("Sam", { name: "Sam", from: null });
      await records("deleteContact", { id: contacts.Bea });
      await change("Sam", { to: null });
    },
    removal: () => records("restoreUnit", { id: flats[2] }),
    writeOff: ({ flat }) =>
      bill("reverseAccountItem", { id: writeOffs[flat].id, reason: "Wrong payer" }),
    /** The right size for the same day takes its place. */
    resize() {},
    /** So does the right last day. */
    leaving() {},
  };
  /** The manager knows which note was for the days after the sale. */
  async function correct(choice = {}) {
    const notes = (await house.corrections(choice)).flatMap(
      ({ creditNotes = [] }) => creditNotes,
    );
    const usedNoteIds = notes.flatMap(({ id, text }) => (text === "Sold" ? id : []));
    await house.correct({ ...choice, usedNoteIds });
  }
  return { ...house, correct, steps, undos };
}

/** What the manager does about a fact, in that order. */
function listSteps({ mistake, isTrue = true, ...fact }) {
  const right = isTrue ? [fact] : [];
  if (!mistake) return right;
  const heard = Math.max(0, fact.heard - mistake.lasted);
  const wrong = fact.kind === "resize" ? { size: 999 } : { day: mistake.day };
  return [
    { ...fact, ...wrong, heard, isMistake: true },
    { ...fact, undoes: heard },
    ...right,
  ];
}

export async function playFees(world, told): Promise<void> {
  const story = { ...told, facts: told.facts.filter(({ isTrue = true }) => isTrue) };
  const { billing, bill, travelTo } = world;
  const first = getNextPeriodStart("month", toLocalDay(billing.clock(), "Europe/Berlin"));
  const toDay = (day) => addDays(first, day);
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
  const sale = story.facts.find(({ kind, day }) => kind === "sale" && day < 28);
  // A note that was calculated from a wrong price is for no certain number of days.
  const isCredited =
    story.creditsDays && sale && !story.facts.some(({ kind }) => kind === "overcharge");
  const all = [
    ...feeDays.map((heard) => ({ kind: "charge", heard })),
    ...(isCredited ? [{ kind: "unusedDays", heard: 0, day: sale.day }] : []),
    ...told.facts.flatMap(listSteps),
    ...(story.closes ? [{ kind: "close", heard: CLOSE.on }] : []),
    { kind: "finish", heard: DAYS },
  ].sort((a, b) => a.heard - b.heard);
  let closed: unknown;
  let firstDay = story.closes ? CLOSE.until + 1 : 0;
  for (const one of all) {
    const { kind, heard, undoes } = one;
    await travelTo(toDay(heard));
    await (undoes === undefined ? house.steps : house.undos)[kind](one);
    if (kind === "close") closed = await readClosedDay();
    await house.correct();
    // A fee that was left out while its flat was removed is booked on the day of its issue.
    for (const day of feeDays)
      if (kind === "removal" && undoes < day && day <= heard) {
        await house.charge(monthOf(toDay(day)));
        firstDay = Math.max(firstDay, heard);
      }
  }
  if (closed) expect(await readClosedDay()).toEqual(closed);
  expect(await house.corrections()).toEqual([]);
  const { splitAccounts } = await bill("listPayerLinks", { id: house.id });
  expect(splitAccounts.filter(({ unitName }) => unitName !== "0")).toEqual([]);

  const entries = [
    ...feeDays.flatMap((day) =>
      Object.entries(priceMonth(story, toDay, monthOf(toDay(day)))).map(
        ([who, amount]) => ({ who, day: toDay(day), amount }),
      ),
    ),
    ...story.facts.flatMap(({ kind, flat, heard, amount }) =>
      kind === "goodwill" || kind === "writeOff"
        ? { who: OWNERS[flat], day: toDay(heard), amount: -amount }
        : [],
    ),
    ...(story.imports ? OWNERS : []).map((who) => ({
      who,
      day: toDay(0),
      amount: OPENING,
    })),
  ].filter(({ amount }) => amount !== 0);
  const accounts = await house.accounts();
  const nameOf = (who) =>
    story.facts.some(
      (one) =>
        (one.kind === "rename" && one.who === who) ||
        (one.kind === "lateStart" && who === "Rita"),
    )
      ? `${who} Corrected`
      : who;
  // A mistake may leave Bea or Otto an account, which must be empty on every day.
  const isExpected = (name) =>
    !/^(Bea|Otto)/.test(name) || entries.some(({ who }) => nameOf(who) === name);
  expect(
    accounts
      .map(({ name }) => name)
      .filter(isExpected)
      .sort(),
  ).toEqual([...new Set(entries.map(({ who }) => nameOf(who)))].sort());
  const sumUpTo = (lines, day) =>
    lines.reduce((sum, line) => (line.day <= day ? sum + line.amount : sum), 0);
  const faults = [];
  for (const { id, name } of accounts) {
    const { lines } = await bill("getAccountStatement", { id });
    const own = entries.filter(({ who }) => nameOf(who) === name);
    for (let day = firstDay; day <= DAYS; day++) {
      const [is, should] = [lines, own].map((some) =>
        Math.round(sumUpTo(some, toDay(day))),
      );
      if (Math.abs(is - should) > ROUNDING)
        faults.push(`${name} owes ${is} on day ${day}, not ${should}`);
    }
  }
  expect(faults.slice(0, 3)).toEqual([]);
}
