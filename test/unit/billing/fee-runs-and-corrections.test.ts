/** Tests that fee runs and corrections charge each day of a unit once, to the right payer. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { countDays } from "../../../services/billing/sources/house-fees/calendar.ts";
import {
  checkPayers,
  listRecharges,
} from "../../../services/billing/sources/house-fees/check-invoices.ts";
import {
  computeHolders,
  type Holder,
  type Occupant,
} from "../../../services/billing/sources/house-fees/holders.ts";
import {
  type Charge,
  computeCharges,
  newPlan,
  pricePeriod,
} from "../../../services/billing/sources/house-fees/plan.ts";
import type {
  BillableUnit,
  FeeInvoice,
} from "../../../services/billing/sources/house-fees/unit-history.ts";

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
const unit = (holders: Holder[], joint: Holder[] = []): BillableUnit[] => [
  { unitId: "u", name: "A1", share: null, listedShare: null, area: null, holders, joint },
];
const toInvoice = ({ holder: { payerId, name }, days, amount }: Charge): FeeInvoice => ({
  _id: days.from,
  unitId: "u",
  period: days,
  number: null,
  payerId,
  buyer: { name: name ?? "" },
  total: amount,
});
function findWrongInvoices(invoices, units, amount = 100) {
  const pricing = pricePeriod(plan(amount), "2027-03", units, invoices);
  return checkPayers(pricing, invoices)
    .filter(({ isWrong }) => isWrong)
    .map((check) => ({ ...check, recharges: listRecharges(pricing, check) }));
}
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
/** Returns one string such as `2027-03-05 Ann` for every invoiced day. */
const listChargedDays = (invoices: readonly FeeInvoice[]): string[] =>
  invoices
    .flatMap(({ period, buyer }) =>
      Array.from(
        { length: countDays(period) },
        (_, index) => `${day(Number(period.from.slice(8)) + index)} ${buyer.name}`,
      ),
    )
    .toSorted();

/** Random sequences of the unit's payers in March, including gaps without a payer. */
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
    const periods = [[1, "Ann"] as const, ...moves.toSorted(([a], [b]) => a - b)];
    return periods.flatMap(([first, name], index) =>
      name ? holder(name, day(first), day((periods[index + 1]?.[0] ?? 32) - 1)) : [],
    );
  });
const amounts = fc.integer({ min: 1_000, max: 9_999_999 });

describe("fee runs", () => {
  it("a fee run adds exactly the missing charges, even after late changes and discarded drafts", async () => {
    const rounds = fc.array(fc.record({ known: fc.nat(63), kept: fc.nat(63) }), {
      maxLength: 4,
    });
    const pickByBits = <T>(items: T[], bits: number): T[] =>
      items.filter((_, index) => bits & (1 << index));
    await fc.assert(
      fc.property(histories, amounts, rounds, (holders, amount, earlier) => {
        const run = (knownHolders: Holder[], invoices: FeeInvoice[]) => [
          ...invoices,
          ...computeCharges(
            plan(amount),
            "2027-03",
            unit(knownHolders),
            invoices,
          ).missingCharges.map(toInvoice),
        ];
        const before = earlier.reduce<FeeInvoice[]>(
          (invoices, { known, kept }) =>
            pickByBits(run(pickByBits(holders, known), invoices), kept),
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
          charges.map(toInvoice),
        );
      }),
    );
  });

  it("after a change of payers, no day is charged twice, and a correction charges each day to the right payer", async () => {
    await fc.assert(
      fc.property(
        histories,
        histories,
        amounts,
        (assumedHolders, actualHolders, amount) => {
          // The people who were charged first remain known to the unit through an earlier stay.
          const units = unit(
            actualHolders,
            ["Ann", "Bob", "Cem"].map((name) => holder(name, null, "2020-01-01")),
          );
          const first = computeCharges(
            plan(amount),
            "2027-03",
            unit(assumedHolders),
          ).missingCharges.map(toInvoice);
          const { charges, missingCharges: missing } = computeCharges(
            plan(amount),
            "2027-03",
            units,
            first,
          );
          const invoices = [...first, ...missing.map(toInvoice)];
          const days = listChargedDays(invoices).map((entry) => entry.slice(0, 10));
          expect(new Set(days).size).toBe(days.length);
          const wrongInvoices = findWrongInvoices(invoices, units, amount);
          const corrected = [
            ...invoices.filter(
              (candidate) => !wrongInvoices.some(({ invoice }) => invoice === candidate),
            ),
            ...wrongInvoices.flatMap(({ recharges }) => recharges.map(toInvoice)),
          ];
          expect(listChargedDays(corrected)).toEqual(
            listChargedDays(charges.map(toInvoice)),
          );
          expect(findWrongInvoices(corrected, units, amount)).toEqual([]);
          if (listChargedDays(corrected).length === 31)
            expect(sum(corrected.map(({ total }) => total))).toBe(amount);
        },
      ),
    );
  });
});

describe("detection of wrong invoices", () => {
  const olgasInvoices = [
    toInvoice({
      unitId: "u",
      unitName: "A1",
      holder: holder("Olga Owner"),
      days: MARCH,
      amount: 100,
    }),
  ];
  const holderWithAccount = (name) => ({
    ...holder(""),
    payerId: "olga",
    name: null,
    knownAs: [name],
  });
  const countWrongInvoices = (units: BillableUnit[]) =>
    findWrongInvoices(olgasInvoices, units).length;

  it("an invoice stays correct when its payer gets a user account, but not when another person takes over", () => {
    expect(countWrongInvoices(unit([holderWithAccount("olga  owner")]))).toBe(0);
    expect(countWrongInvoices(unit([holderWithAccount("Bea Buyer")]))).toBe(1);
  });
  it("an invoice addressed to either joint owner counts as correct", () => {
    expect(countWrongInvoices(unit([holder("Otto Owner")], [holder("Olga Owner")]))).toBe(
      0,
    );
  });
  it("an invoice stays correct if its payer is deleted from the list or its unit is retired", () => {
    expect([countWrongInvoices(unit([])), countWrongInvoices([])]).toEqual([0, 0]);
  });
});

describe("sale of a unit", () => {
  const person = (
    name: string,
    hasLogin: boolean,
    overrides: Partial<Occupant>,
  ): Occupant => ({
    unitId: "u",
    userId: hasLogin ? name : null,
    name: hasLogin ? null : name,
    relation: "owner",
    from: null,
    to: null,
    since: "2027-04-02T10:00:00Z",
    until: null,
    ...overrides,
  });

  it.each([
    [true, true],
    [true, false],
    [false, true],
    [false, false],
  ])(
    "a sale that is recorded late is charged from the actual sale date (seller has an account: %s, buyer: %s)",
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

  it("the fees end when the owner leaves, even before the planned last day", () => {
    const sam = person("Sam", true, {
      from: "2020-01-01",
      to: "2027-12-31",
      until: "2027-03-10T10:00:00Z",
    });
    expect(computeHolders([sam], "owner", "UTC")).toMatchObject([{ to: day(10) }]);
  });

  it("the payer stays the same when the second listed owner creates an account", () => {
    const people = [person("Olga", false, {}), person("Otto", true, { isListed: true })];
    expect(computeHolders(people, "owner", "UTC")).toMatchObject([{ name: "Olga" }]);
  });
});
