/**
 * Checks house fees against a model. A building is charged for three months. Its manager learns of each fact on a
 * random day (`heard`), may first enter it wrongly and undo that, and accepts every offered correction. On every day
 * that is not closed, each payer must owe what the model calculates day by day from the true facts.
 */
import { expect } from "@jest/globals";
import * as fc from "fast-check";
import { addDays, toLocalDay } from "../../../services/billing/documents/basics/days.ts";
import { getNextPeriodStart } from "../../../services/billing/sources/house-fees/calendar.ts";

const DAYS = 85;
const CLOSE = { on: 45, until: 20 };
const AMOUNTS = { unit: 30_000, share: 120_000, area: 600 };
/** The size of each flat, used both as its share and as its area in square metres. */
const SIZES = [50, 70, 80];
/**
 * The first owner of each flat. Sam sells the first flat to Bea. Olga owns the second with Otto, who pays after she has
 * left. Rita's flat is removed.
 */
const OWNERS = ["Sam", "Olga", "Rita"];
/** The latest day to which Rita's first day can be corrected. It is earlier than the day of every other fact. */
const LATEST_START = 2;
const OPENING = 5_000;
/** The tolerated difference in cents, because billing rounds each part of a month separately. */
const ROUNDING = 10;

const heard = fc.integer({ min: 0, max: DAYS });
const day = fc.integer({ min: 5, max: DAYS });
const fact = (kind, more = {}) => fc.record({ kind: fc.constant(kind), heard, ...more });
const uniqueFacts = (item, maxLength, selector) =>
  fc.uniqueArray(item, { maxLength, selector });
const usually = (item) => fc.option(item, { freq: 4, nil: [] });

const amount = fc.integer({ min: 101, max: 999 });
/**
 * An optional mistake. The manager entered the fact with a wrong day or size `lasted` days earlier, and undoes that on
 * learning the truth.
 */
const mistake = fc.option(fc.record({ lasted: fc.nat(40), day }), { freq: 2 });
/** A fact that may be preceded by a mistake. If `isTrue` is false, only the mistake and its undoing happen. */
const undoable = (kind, more = {}) =>
  fact(kind, { mistake, isTrue: fc.constantFrom(true, true, false), ...more });

export const feeStory = fc.record({
  basis: fc.constantFrom("unit", "share", "share", "area"),
  closes: fc.boolean(),
  /** If true, the opening balances are imported twice, at the same time as the first fees are issued. */
  imports: fc.boolean(),
  /**
   * If true and Sam sells in the first month, the manager credits his days after the sale manually before recording the
   * sale.
   */
  creditsDays: fc.boolean(),
  facts: fc
    .tuple(
      usually(
        undoable("sale", {
          day: fc.oneof(day, fc.integer({ min: 5, max: 27 })),
          isTypedOver: fc.boolean(),
        }),
      ),
      usually(fact("leaving", { day, mistake })),
      usually(fact("lateStart", { day: fc.integer({ min: 1, max: LATEST_START }) })),
      usually(undoable("removal", { day, isDatedAtFirst: fc.boolean() })),
      usually(undoable("address")),
      fc.option(fact("overcharge"), { freq: 2, nil: [] }),
      uniqueFacts(
        undoable("rename", { who: fc.constantFrom("Sam", "Olga", "Otto") }),
        3,
        (item) => item.who,
      ),
      uniqueFacts(
        undoable("purchaseDay", { who: fc.constantFrom("Olga", "Otto") }),
        2,
        (item) => item.who,
      ),
      uniqueFacts(
        fact("resize", {
          day,
          mistake,
          flat: fc.nat(1),
          size: fc.integer({ min: 81, max: 200 }),
        }),
        3,
        (item) => item.day,
      ),
      uniqueFacts(fact("goodwill", { flat: fc.nat(2), amount }), 2, (item) => item.flat),
      uniqueFacts(
        undoable("writeOff", { flat: fc.nat(2), amount }),
        2,
        (item) => item.flat,
      ),
    )
    .map((allFacts) => allFacts.flat())
    // Drops the renaming of Sam if the sale overwrites his contact with Bea's details.
    .map((allFacts) =>
      allFacts.filter(
        ({ who }) => who !== "Sam" || !allFacts.some((item) => item.isTypedOver),
      ),
    )
    // Drops the correction of Rita's first day if it would come after her flat is removed.
    .map((allFacts) => {
      const removal = allFacts.find(({ kind }) => kind === "removal");
      const until = removal ? removal.heard - (removal.mistake?.lasted ?? 0) : DAYS;
      return allFacts.filter(({ kind, heard }) => kind !== "lateStart" || heard < until);
    }),
});

const toMonth = (date) => date.slice(0, 7);
const countDaysInMonth = (date) =>
  Number(addDays(getNextPeriodStart("month", date), -1).slice(8));

/** Returns what each person must be charged for a month, according to the model. */
function priceMonth({ basis, facts }, toDay, month) {
  const [sale, removal, leaving, lateStart] = [
    "sale",
    "removal",
    "leaving",
    "lateStart",
  ].map((kind) => facts.find((item) => item.kind === kind));
  const resizes = facts
    .filter(({ kind }) => kind === "resize")
    .sort((a, b) => a.day - b.day);
  const owed = { Sam: 0, Bea: 0, Olga: 0, Otto: 0, Rita: 0 };
  for (let day = 0; toMonth(toDay(day)) <= month; day++) {
    if (toMonth(toDay(day)) < month) continue;
    const sizes = SIZES.slice(0, day > removal?.day ? 2 : 3).map(
      (first, flat) =>
        resizes.findLast((item) => item.flat === flat && item.day <= day)?.size ?? first,
    );
    const sum = sizes.reduce((a, b) => a + b);
    for (const [flat, size] of sizes.entries()) {
      const factor = { unit: 1, share: size / sum, area: size }[basis];
      if (flat === 2 && day < lateStart?.day) continue;
      const payer =
        [day >= sale?.day && "Bea", day > leaving?.day && "Otto"][flat] || OWNERS[flat];
      owed[payer] += (AMOUNTS[basis] * factor) / countDaysInMonth(toDay(day));
    }
  }
  return owed;
}

async function openScenarioHouse(
  { openHouse, records, bill },
  { basis, facts, imports },
  toDay,
) {
  const isOvercharged = facts.some(({ kind }) => kind === "overcharge");
  const house = await openHouse({
    basis,
    amount: (AMOUNTS[basis] * (isOvercharged ? 11 : 10)) / 10,
  });
  const { id, planId } = house;
  const flats = [];
  const contacts = {};
  for (const [index, name] of OWNERS.entries()) {
    const { unitId, contactId } = await house.addFlat(
      `${index}`,
      { name },
      { share: SIZES[index] },
    );
    flats.push(unitId);
    contacts[name] = contactId;
  }
  contacts.Otto = (await house.list(flats[1], { name: "Otto" })).id;
  await bill("putFeeUnits", {
    id,
    units: flats.map((unitId, index) => ({ unitId, area: SIZES[index] * 100 })),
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
    const rows = OWNERS.map((_, index) => ({ unit: `${index}`, amount: OPENING }));
    await bill("importOpeningBalances", { id, day: toDay(0), rows });
  }
  const steps = {
    async charge({ heard }) {
      const run = await house.draft(toMonth(toDay(heard)));
      const concurrentImports =
        imports && heard === 0 ? [importBalances(), importBalances()] : [];
      await Promise.all([bill("issueRun", { id: run.id }), ...concurrentImports]);
      runs.push(run);
    },
    rename: ({ who }) => change(who, { name: `${who} Corrected` }),
    address: () => change("Olga", { email: "olga@example.com" }),
    purchaseDay: ({ who }) =>
      change(who, { from: who === "Otto" ? "2015-05-01" : "2018-05-01" }),
    leaving: ({ day }) => change("Olga", { to: toDay(day) }),
    /** Corrects Rita's name and her first day in one update. Nobody owes the fees for the days before. */
    lateStart: ({ day }) =>
      change("Rita", { name: "Rita Corrected", from: toDay(day), isSamePerson: true }),
    async unusedDays({ day }) {
      const { id, total } = await findFirstFee(0);
      const amount = Math.floor(total * (1 - day / countDaysInMonth(toDay(0))));
      await bill("creditInvoice", { id, amount, reason: "Sold", isMistake: true });
    },
    async sale({ day, isTypedOver }) {
      const buyer = { name: "Bea", from: toDay(day) };
      if (isTypedOver) return change("Sam", { ...buyer, isSamePerson: false });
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
      const writeOffParams = {
        id,
        invoiceId,
        amount,
        day: toDay(heard),
        reason: "Hopeless",
      };
      writeOffs[flat] = await bill("createWriteOff", writeOffParams);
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
    /** Corrects a plan whose amount was 10 % too high, and credits the excess on Sam's first fee manually. */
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
    /** Corrects each run that still charges the plan's wrong amount. */
    async finish() {
      for (const { id: runId, period } of runs)
        if (isOvercharged && (await house.preview(period)).mispriced > 0)
          await correct({ runId });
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
    /** Needs no undo, because entering the right size for the same day replaces the wrong one. */
    resize() {},
    /** Needs no undo, because entering the right last day replaces the wrong one. */
    leaving() {},
  };
  /** Applies the offered fee corrections. Only a credit note for goodwill is a discount. */
  const correct = (choice = {}) =>
    house.answer(({ text, amount }) => (text === "Goodwill" ? amount : 0), choice);
  return { ...house, correct, steps, undos };
}

/**
 * Returns the manager's steps for a fact, in order: the mistaken entry and its undoing, if any, and then the true
 * entry.
 */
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

export async function playFees(world, scenario): Promise<void> {
  const story = {
    ...scenario,
    facts: scenario.facts.filter(({ isTrue = true }) => isTrue),
  };
  const { billing, bill, travelTo } = world;
  const first = getNextPeriodStart("month", toLocalDay(billing.clock(), "Europe/Berlin"));
  const toDay = (day) => addDays(first, day);
  await travelTo(first);
  const house = await openScenarioHouse(world, story, toDay);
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
  // The manual credit is skipped if the price was wrong, because the credit note would then not match a definite number
  // of days.
  const isCredited =
    story.creditsDays && sale && !story.facts.some(({ kind }) => kind === "overcharge");
  const allFacts = [
    ...feeDays.map((heard) => ({ kind: "charge", heard })),
    ...(isCredited ? [{ kind: "unusedDays", heard: 0, day: sale.day }] : []),
    ...scenario.facts.flatMap(listSteps),
    ...(story.closes ? [{ kind: "close", heard: CLOSE.on }] : []),
    { kind: "finish", heard: DAYS },
  ].sort((a, b) => a.heard - b.heard);
  let closed: unknown;
  let firstDay = story.closes ? CLOSE.until + 1 : 0;
  for (const item of allFacts) {
    const { kind, heard, undoes } = item;
    await travelTo(toDay(heard));
    await (undoes === undefined ? house.steps : house.undos)[kind](item);
    if (kind === "close") closed = await readClosedDay();
    await house.correct();
    // Charges the months that were skipped while the flat was wrongly removed. Those fees are booked on their issue
    // date, so earlier days are not compared.
    for (const day of feeDays)
      if (kind === "removal" && undoes < day && day <= heard) {
        await house.charge(toMonth(toDay(day)));
        firstDay = Math.max(firstDay, heard);
      }
  }
  if (closed) expect(await readClosedDay()).toEqual(closed);
  expect(await house.corrections()).toEqual([]);
  const { splitAccounts } = await bill("listPayerLinks", { id: house.id });
  expect(splitAccounts.filter(({ unitName }) => unitName !== "0")).toEqual([]);

  const entries = [
    ...feeDays.flatMap((day) =>
      Object.entries(priceMonth(story, toDay, toMonth(toDay(day)))).map(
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
  const getCurrentName = (who) =>
    story.facts.some(
      (item) =>
        (item.kind === "rename" && item.who === who) ||
        (item.kind === "lateStart" && who === "Rita"),
    )
      ? `${who} Corrected`
      : who;
  // An undone mistake may leave Bea or Otto with a payer account. That is allowed, but its balance must be 0 on every
  // day.
  const isExpected = (name) =>
    !/^(Bea|Otto)/.test(name) || entries.some(({ who }) => getCurrentName(who) === name);
  expect(
    accounts
      .map(({ name }) => name)
      .filter(isExpected)
      .sort(),
  ).toEqual([...new Set(entries.map(({ who }) => getCurrentName(who)))].sort());
  const sumUpTo = (lines, day) =>
    lines.reduce((sum, line) => (line.day <= day ? sum + line.amount : sum), 0);
  const faults = [];
  for (const { id, name } of accounts) {
    const { lines } = await bill("getAccountStatement", { id });
    const expectedEntries = entries.filter(({ who }) => getCurrentName(who) === name);
    for (let day = firstDay; day <= DAYS; day++) {
      const [actual, expected] = [lines, expectedEntries].map((dayLines) =>
        Math.round(sumUpTo(dayLines, toDay(day))),
      );
      if (Math.abs(actual - expected) > ROUNDING)
        faults.push(`${name} owes ${actual} on day ${day}, not ${expected}`);
    }
  }
  expect(faults.slice(0, 3)).toEqual([]);
}
