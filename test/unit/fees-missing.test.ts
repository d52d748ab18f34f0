/** Runs and corrections: every day of a unit is charged once, and to the one whose day it is. */
import { describe, expect, it } from "@jest/globals";
import fc from "fast-check";
import { countDays } from "../../services/billing/house-fees/calendar.ts";
import {
  checkPayers,
  listRecharges,
} from "../../services/billing/house-fees/check-invoices.ts";
import {
  computeHolders,
  type Holder,
  type Occupant,
} from "../../services/billing/house-fees/holders.ts";
import {
  type Charge,
  computeCharges,
  newPlan,
  pricePeriod,
} from "../../services/billing/house-fees/plan.ts";
import type {
  FeeInvoice,
  UnitFacts,
} from "../../services/billing/house-fees/unit-history.ts";

const MARCH = { from: "2027-03-01", to: "2027-03-31" };
const day = (number: number): string => `2027-03-${String(number).padStart(2, "0")}`;
const plan = (amount: number) =>
  newPlan(
    "plan",
    { name: "Fee", basis: "unit", amount, interval: "month", from: "2020-01-01" },
    "b",
    new Date(0),
  );
const holder = (
  name: string,
  from: string | null = null,
  to: string | null = null,
): Holder => ({
  payerId: null,
  name,
  address: null,
  from,
  to,
});
const unit = (holders: Holder[], joint: Holder[] = []): UnitFacts[] => [
  { unitId: "u", name: "A1", share: null, listedShare: null, area: null, holders, joint },
];
const invoiceOf = ({ holder: { payerId, name }, days, amount }: Charge): FeeInvoice => ({
  _id: days.from,
  unitId: "u",
  period: days,
  number: null,
  payerId,
  buyer: { name: name ?? "" },
  total: amount,
});
function wrongAmong(standing, units, amount = 100) {
  const pricing = pricePeriod(plan(amount), "2027-03", units, standing);
  return checkPayers(pricing, standing)
    .filter(({ isWrong }) => isWrong)
    .map((one) => ({ ...one, recharges: listRecharges(pricing, one) }));
}
const sum = (all: readonly number[]): number => all.reduce((a, b) => a + b, 0);
/** `2027-03-05 Ann`, for every day. */
const daily = (invoices: readonly FeeInvoice[]): string[] =>
  invoices
    .flatMap(({ period, buyer }) =>
      Array.from(
        { length: countDays(period) },
        (_, at) => `${day(Number(period.from.slice(8)) + at)} ${buyer.name}`,
      ),
    )
    .toSorted();

/** Who holds the unit in March, with days in between that are nobody's. */
const histories = fc
  .uniqueArray(
    fc.tuple(
      fc.integer({ min: 2, max: 31 }),
      fc.option(fc.constantFrom("Ann", "Bob", "Cem")),
    ),
    {
      maxLength: 5,
      selector: ([first]) => first,
    },
  )
  .map((moves) => {
    const all = [[1, "Ann"] as const, ...moves.toSorted(([a], [b]) => a - b)];
    return all.flatMap(([first, name], at) =>
      name ? holder(name, day(first), day((all[at + 1]?.[0] ?? 32) - 1)) : [],
    );
  });
const amounts = fc.integer({ min: 1_000, max: 9_999_999 });

describe("a run", () => {
  it("adds exactly what is missing, whoever was entered late and whatever was discarded", () => {
    const rounds = fc.array(fc.record({ known: fc.nat(63), kept: fc.nat(63) }), {
      maxLength: 4,
    });
    const some = <T>(all: T[], bits: number): T[] =>
      all.filter((_, at) => bits & (1 << at));
    fc.assert(
      fc.property(histories, amounts, rounds, (holders, amount, earlier) => {
        const run = (known: Holder[], standing: FeeInvoice[]) => [
          ...standing,
          ...computeCharges(
            plan(amount),
            "2027-03",
            unit(known),
            standing,
          ).missingCharges.map(invoiceOf),
        ];
        const before = earlier.reduce<FeeInvoice[]>(
          (standing, { known, kept }) => some(run(some(holders, known), standing), kept),
          [],
        );
        const after = run(holders, before);
        const { charges, missingCharges: missing } = computeCharges(
          plan(amount),
          "2027-03",
          unit(holders),
          after,
        );
        expect(missing).toEqual([]);
        expect(after.toSorted((a, b) => a._id.localeCompare(b._id))).toEqual(
          charges.map(invoiceOf),
        );
      }),
    );
  });

  it("charges no day twice when the payers change, and its correction gives each day to its payer", () => {
    fc.assert(
      fc.property(histories, histories, amounts, (thought, real, amount) => {
        // Those who were charged are still known, from an earlier stay.
        const units = unit(
          real,
          ["Ann", "Bob", "Cem"].map((name) => holder(name, null, "2020-01-01")),
        );
        const first = computeCharges(
          plan(amount),
          "2027-03",
          unit(thought),
        ).missingCharges.map(invoiceOf);
        const { charges, missingCharges: missing } = computeCharges(
          plan(amount),
          "2027-03",
          units,
          first,
        );
        const standing = [...first, ...missing.map(invoiceOf)];
        const days = daily(standing).map((one) => one.slice(0, 10));
        expect(new Set(days).size).toBe(days.length);
        const wrong = wrongAmong(standing, units, amount);
        const corrected = [
          ...standing.filter((one) => !wrong.some(({ invoice }) => invoice === one)),
          ...wrong.flatMap(({ recharges }) => recharges.map(invoiceOf)),
        ];
        expect(daily(corrected)).toEqual(daily(charges.map(invoiceOf)));
        expect(wrongAmong(corrected, units, amount)).toEqual([]);
        if (daily(corrected).length === 31)
          expect(sum(corrected.map(({ total }) => total))).toBe(amount);
      }),
    );
  });
});

describe("an invoice is not wrong", () => {
  const olgas = [
    invoiceOf({
      unitId: "u",
      unitName: "A1",
      holder: holder("Olga Owner"),
      days: MARCH,
      amount: 100,
    }),
  ];
  const joined = (name) => ({
    ...holder(""),
    payerId: "olga",
    name: null,
    knownAs: [name],
  });
  const wrong = (units: UnitFacts[]) => wrongAmong(olgas, units).length;

  it("because its payer has joined", () => {
    expect(wrong(unit([joined("olga  owner")]))).toBe(0);
    expect(wrong(unit([joined("Bea Buyer")]))).toBe(1);
  });
  it("because it went to the other joint owner", () => {
    expect(wrong(unit([holder("Otto Owner")], [holder("Olga Owner")]))).toBe(0);
  });
  it("because its payer was deleted from the list, or its unit retired", () => {
    expect([wrong(unit([])), wrong([])]).toEqual([0, 0]);
  });
});

describe("a sale", () => {
  const person = (
    name: string,
    hasLogin: boolean,
    more: Partial<Occupant>,
  ): Occupant => ({
    unitId: "u",
    userId: hasLogin ? name : null,
    name: hasLogin ? null : name,
    relation: "owner",
    from: null,
    to: null,
    since: "2027-04-02T10:00:00Z",
    until: null,
    ...more,
  });

  it.each([
    [true, true],
    [true, false],
    [false, true],
    [false, false],
  ])(
    "that is recorded late has its real days; logins of seller and buyer: %s, %s",
    (seller, buyer) => {
      const people = [
        person("Bea", buyer, { from: day(11) }),
        person("Sam", seller, {
          to: day(10),
          until: seller ? "2027-04-03T10:00:00Z" : null,
        }),
      ];
      const { charges } = computeCharges(
        plan(31_000),
        "2027-03",
        unit(computeHolders(people, "owner", "UTC")),
      );
      expect(
        charges.map(({ holder: { payerId, name }, amount }) => [payerId ?? name, amount]),
      ).toEqual([
        ["Sam", 10_000],
        ["Bea", 21_000],
      ]);
    },
  );

  it("before the planned last day ends the fees then", () => {
    const sam = person("Sam", true, {
      from: "2020-01-01",
      to: "2027-12-31",
      until: "2027-03-10T10:00:00Z",
    });
    expect(computeHolders([sam], "owner", "UTC")).toMatchObject([{ to: day(10) }]);
  });

  it("is not assumed when the second of two listed owners joins", () => {
    const people = [person("Olga", false, {}), person("Otto", true, { isListed: true })];
    expect(computeHolders(people, "owner", "UTC")).toMatchObject([{ name: "Olga" }]);
  });
});
