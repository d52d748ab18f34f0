/** Tests how much house fee each unit owes for a period, exact to the day and the cent. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import {
  computeDueTime,
  countDays,
  dayToPeriod,
  getNextPeriodStart,
  periodToSpan,
} from "../../../services/billing/sources/house-fees/calendar.ts";
import {
  computeHolders,
  findOverlapDay,
  type Holder,
  type Occupant,
} from "../../../services/billing/sources/house-fees/holders.ts";
import {
  computeCharges,
  newPlan,
  type PlanDoc,
} from "../../../services/billing/sources/house-fees/plan.ts";
import type { BillableUnit } from "../../../services/billing/sources/house-fees/unit-history.ts";

const NOW = new Date("2026-12-18T10:00:00Z");
const plan = (overrides: Partial<PlanDoc> = {}): PlanDoc => ({
  ...newPlan(
    "plan",
    {
      name: "House fee",
      basis: "unit",
      amount: 30_000,
      interval: "month",
      from: "2020-01-01",
    },
    "b",
    NOW,
  ),
  ...overrides,
});
const holder = (
  payerId: string,
  from: string | null = null,
  to: string | null = null,
): Holder => ({
  payerId,
  name: null,
  address: null,
  from,
  to,
});
const occupant = (
  userId: string,
  since: string,
  overrides: Partial<Occupant> = {},
): Occupant => ({
  unitId: "u",
  userId,
  name: null,
  relation: "owner",
  from: null,
  to: null,
  since,
  until: null,
  ...overrides,
});
const unit = (
  holders: Holder[],
  overrides: Partial<BillableUnit> = {},
): BillableUnit => ({
  unitId: "u",
  name: "A1",
  share: null,
  listedShare: null,
  area: null,
  holders,
  ...overrides,
});
const computeAmounts = (chargePlan: PlanDoc, period: string, units: BillableUnit[]) =>
  computeCharges(chargePlan, period, units).charges.map(
    ({ holder: { payerId }, amount }) => [payerId, amount],
  );

describe("change of payer within a period", () => {
  it.each([
    ["2027-02", 28, "2027-02-07", 7_500],
    ["2028-02", 29, "2028-02-07", 7_241],
    ["2027-04", 30, "2027-04-07", 7_000],
    ["2027-01", 31, "2027-01-07", 6_774],
  ])(
    "splits the fee for %s (%i days) between the old and the new payer by days",
    (period, days, last, amount) => {
      const span = periodToSpan("month", period);
      expect(span && countDays(span)).toBe(days);
      const next = `${last.slice(0, 8)}08`;
      const charged = computeAmounts(plan(), period, [
        unit([holder("old", null, last), holder("new", next)]),
      ]);
      expect(charged).toEqual([
        ["old", amount],
        ["new", 30_000 - amount],
      ]);
    },
  );

  it("reports days without a payer, and charges them to nobody", () => {
    const { charges, open } = computeCharges(plan(), "2027-04", [
      unit([holder("old", null, "2027-04-10"), holder("new", "2027-04-21")]),
      unit([], { unitId: "v", name: "A2" }),
    ]);
    expect(charges.map(({ amount }) => amount)).toEqual([10_000, 10_000]);
    expect(open).toEqual([
      { unitId: "u", unitName: "A1", days: 10 },
      { unitId: "v", unitName: "A2", days: 30 },
    ]);
  });

  it("without explicit dates, the first owner pays from the beginning and each later owner follows without a gap", () => {
    const occupants = [
      occupant("second", "2027-04-20T10:00:00Z"),
      occupant("first", "2027-01-05T10:00:00Z", { until: "2027-04-10T22:30:00Z" }),
      occupant("spouse", "2027-04-21T10:00:00Z"),
    ];
    const owners = computeHolders(occupants, "owner", "Europe/Berlin");
    expect(owners).toEqual([
      holder("first", null, "2027-04-11"),
      holder("second", "2027-04-12"),
    ]);
    expect(computeHolders(occupants, "tenant", "Europe/Berlin")).toEqual([]);
    const tenants = occupants.map((person) => ({
      ...person,
      relation: "tenant" as const,
    }));
    expect(computeHolders(tenants, "tenant", "Europe/Berlin")[1]).toEqual(
      holder("second", "2027-04-20"),
    );
  });

  it("a payer's explicit start and end dates take precedence over the dates on which the payer was entered", () => {
    const tenants = [
      occupant("old", "2027-01-05T10:00:00Z", { from: "2026-06-01", to: "2027-03-31" }),
      occupant("new", "2027-01-06T10:00:00Z", { from: "2027-04-15" }),
    ].map((person) => ({ ...person, relation: "tenant" as const }));
    expect(computeHolders(tenants, "tenant", "Europe/Berlin")).toEqual([
      holder("old", "2026-06-01", "2027-03-31"),
      holder("new", "2027-04-15"),
    ]);
  });

  it("charges a contact from the manager's list if no owner has a user account", () => {
    const listed = {
      ...occupant("", "2027-01-05T10:00:00Z"),
      userId: null,
      name: "Olga Owner",
    };
    const withAccount = occupant("ann", "2027-02-05T10:00:00Z");
    const payers = (people: Occupant[]) =>
      computeHolders(people, "owner", "Europe/Berlin").map(({ payerId, name }) => [
        payerId,
        name,
      ]);
    expect(payers([listed])).toEqual([[null, "Olga Owner"]]);
    expect(payers([listed, withAccount])).toEqual([["ann", null]]);
  });

  it("finds the first day on which two payers overlap", () => {
    expect(
      findOverlapDay([holder("a", null, "2027-04-10"), holder("b", "2027-04-11")]),
    ).toBeUndefined();
    expect(
      findOverlapDay([holder("b", "2027-04-10"), holder("a", null, "2027-04-10")]),
    ).toBe("2027-04-10");
    expect(findOverlapDay([holder("a"), holder("b", "2027-04-11")])).toBe("2027-04-11");
  });
});

describe("charge plans", () => {
  const owners = [holder("p")];

  it("the charges of a share-based plan add up to its amount, for any shares and move dates", async () => {
    const cuts = fc.uniqueArray(fc.integer({ min: 1, max: 9_999 }), {
      minLength: 1,
      maxLength: 30,
    });
    await fc.assert(
      fc.property(
        cuts,
        fc.integer({ min: 100, max: 9_999_999 }),
        fc.integer({ min: 1, max: 27 }),
        (cutPoints, amount, day) => {
          const edges = [0, ...cutPoints.toSorted((a, b) => a - b), 10_000];
          const shares = edges.slice(1).map((edge, index) => edge - (edges[index] ?? 0));
          const days = String(day).padStart(2, "0");
          const movers = [
            holder("a", null, `2027-02-${days}`),
            holder("b", `2027-02-${String(day + 1).padStart(2, "0")}`),
          ];
          const units = shares.map((share, index) =>
            unit(movers, { share, unitId: `u${index}` }),
          );
          const charged = computeCharges(
            plan({ basis: "share", amount }),
            "2027-02",
            units,
          ).charges;
          expect(charged.reduce((sum, charge) => sum + charge.amount, 0)).toBe(amount);
        },
      ),
    );
  });

  it("uses the units' general shares if no fee-specific shares are set, and requires a share for every unit", () => {
    const parts = (...listedShares: (number | null)[]) =>
      listedShares.map((part, index) =>
        unit(owners, { listedShare: part, unitId: `u${index}` }),
      );
    const charge = (units: ReturnType<typeof parts>) =>
      computeCharges(
        plan({ basis: "share", amount: 1_000 }),
        "2027-01",
        units,
      ).charges.map(({ amount }) => amount);
    expect(charge(parts(72, 48, 120))).toEqual([300, 200, 500]);
    expect(
      charge([...parts(72), unit(owners, { share: 10_000, unitId: "all" })]),
    ).toEqual([1_000]);
    expect(() => charge(parts(72, null))).toThrow("A1 has none");
  });

  it("rejects shares that don't add up to 100 %, and states their sum", () => {
    const units = [unit(owners, { share: 5_000 }), unit(owners, { share: 4_975 })];
    expect(() => computeCharges(plan({ basis: "share" }), "2027-01", units)).toThrow(
      expect.objectContaining({
        code: "SHARES_NOT_WHOLE",
        message: expect.stringContaining("99.75 %"),
      }),
    );
  });

  it("charges per square metre, and rejects a unit without an area", () => {
    const area = plan({ basis: "area", amount: 250 });
    expect(computeAmounts(area, "2027-01", [unit(owners, { area: 7_250 })])).toEqual([
      ["p", 18_125],
    ]);
    expect(() => computeCharges(area, "2027-01", [unit(owners)])).toThrow(
      expect.objectContaining({ code: "AREA_MISSING" }),
    );
  });

  it("prorates the plan's first and last period, and rejects a period after its end", () => {
    const limitedPlan = plan({ from: "2027-01-22", to: "2027-03-05" });
    expect(computeAmounts(limitedPlan, "2027-01", [unit(owners)])).toEqual([
      ["p", 9_677],
    ]);
    expect(computeAmounts(limitedPlan, "2027-02", [unit(owners)])).toEqual([
      ["p", 30_000],
    ]);
    expect(computeAmounts(limitedPlan, "2027-03", [unit(owners)])).toEqual([
      ["p", 4_839],
    ]);
    expect(() => computeCharges(limitedPlan, "2027-04", [unit(owners)])).toThrow(
      expect.objectContaining({ code: "PLAN_NOT_DUE" }),
    );
  });

  it("rejects a period that doesn't match the plan's interval, and a plan without units", () => {
    const quarterly = plan({ interval: "quarter" });
    expect(periodToSpan("quarter", "2027-Q2")).toEqual({
      from: "2027-04-01",
      to: "2027-06-30",
    });
    expect(periodToSpan("year", "2028")).toEqual({
      from: "2028-01-01",
      to: "2028-12-31",
    });
    for (const period of ["2027-04", "2027-Q5", "2027"])
      expect(() => computeCharges(quarterly, period, [unit(owners)])).toThrow(
        expect.objectContaining({
          code: "PERIOD_UNKNOWN",
          message: expect.stringContaining("2026-Q1"),
        }),
      );
    expect(() => computeCharges(plan(), "2027-01", [])).toThrow(
      expect.objectContaining({ code: "PLAN_WITHOUT_UNITS" }),
    );
  });

  it("finds the period of a day and the start of the next period", () => {
    const names = (["month", "quarter", "year"] as const).map((interval) => [
      dayToPeriod(interval, "2027-12-31"),
      getNextPeriodStart(interval, "2027-12-31"),
    ]);
    expect(names).toEqual([
      ["2027-12", "2028-01-01"],
      ["2027-Q4", "2028-01-01"],
      ["2027", "2028-01-01"],
    ]);
    expect(getNextPeriodStart("quarter", "2027-02-01")).toBe("2027-04-01");
  });

  it("a fee is due at the end of the day in the building's time zone", () => {
    const span = { from: "2027-03-01", to: "2027-03-31" };
    expect(computeDueTime(span, 28, "Europe/Berlin").toISOString()).toBe(
      "2027-03-28T21:59:59.999Z",
    );
    expect(computeDueTime(span, 1, "Europe/Berlin").toISOString()).toBe(
      "2027-03-01T22:59:59.999Z",
    );
  });
});

describe("changes to units", () => {
  const change = (value, enteredOn: string, from: string | null = null) => ({
    value,
    from,
    enteredOn,
    at: `${enteredOn}T10:00:00.000Z`,
  });
  const valueHistory = (first, ...changes) => ({ first, changes });
  const flat = (name: string, history = {}) =>
    unit([holder(name)], {
      unitId: name,
      history: {
        inUse: valueHistory(true),
        listedShare: valueHistory(1),
        share: valueHistory(null),
        area: valueHistory(null),
        ...history,
      },
    });
  const sharePlan = plan({ basis: "share", amount: 90_000 });
  const invoice = (unitId: string) => ({
    _id: unitId,
    unitId,
    payerId: unitId,
    number: "1",
    buyer: { name: unitId },
    total: 30_000,
    period: { from: "2027-04-01", to: "2027-04-30" },
    issuedAt: new Date("2027-04-01T06:00Z"),
  });
  const issued = ["a", "b", "c"].map(invoice);
  const computeOwedAmounts = (chargePlan, period, thirdUnit, activeInvoices = []) =>
    computeCharges(
      chargePlan,
      period,
      [flat("a"), flat("b"), thirdUnit],
      activeInvoices,
    ).charges.map(({ amount }) => amount);

  it("an undated change does not affect past or already invoiced periods", () => {
    const removed = {
      ...flat("c", { inUse: valueHistory(true, change(false, "2027-04-20")) }),
      isRetired: true,
    };
    expect(computeOwedAmounts(sharePlan, "2027-03", removed)).toEqual([
      30_000, 30_000, 30_000,
    ]);
    expect(
      computeOwedAmounts(sharePlan, "2027-04", { ...removed, holders: [] }, issued),
    ).toEqual([30_000, 30_000, 30_000]);
    expect(computeOwedAmounts(sharePlan, "2027-04", removed)).toEqual([45_000, 45_000]);
    const grown = flat("c", { listedShare: valueHistory(1, change(4, "2027-04-20")) });
    expect(computeOwedAmounts(sharePlan, "2027-04", grown, issued)).toEqual([
      30_000, 30_000, 30_000,
    ]);
    expect(computeOwedAmounts(sharePlan, "2027-05", grown)).toEqual([
      15_000, 15_000, 60_000,
    ]);
  });

  it("a new unit owes nothing for the time before it was added, unless it is backdated", () => {
    const added = (from = null) =>
      flat("c", { inUse: valueHistory(false, change(true, "2027-04-21", from)) });
    expect(computeOwedAmounts(plan(), "2027-03", added())).toEqual([30_000, 30_000]);
    expect(computeOwedAmounts(plan(), "2027-04", added())).toEqual([
      30_000, 30_000, 10_000,
    ]);
    expect(computeOwedAmounts(sharePlan, "2027-04", added(), issued.slice(0, 2))).toEqual(
      [45_000, 45_000],
    );
    expect(computeOwedAmounts(sharePlan, "2027-04", added("2027-04-16"))).toEqual([
      37_500, 37_500, 15_000,
    ]);
  });

  it("a unit that is added by mistake and removed again owes nothing", () => {
    const inUse = valueHistory(
      false,
      change(true, "2027-04-20"),
      change(false, "2027-04-21"),
    );
    expect(
      computeOwedAmounts(plan(), "2027-04", flat("c", { inUse }), issued.slice(0, 2)),
    ).toEqual([30_000, 30_000]);
  });

  it("keeps an invoice that an earlier release issued for the time before the unit was added", () => {
    const added = flat("c", { inUse: valueHistory(false, change(true, "2027-06-01")) });
    for (const chargePlan of [plan(), sharePlan])
      expect(computeOwedAmounts(chargePlan, "2027-04", added, issued)).toEqual([
        30_000, 30_000, 30_000,
      ]);
  });

  it("a unit's first area applies from the beginning, and a later area from its date", () => {
    const area = valueHistory(
      null,
      change(5_000, "2027-06-01"),
      change(10_000, "2027-06-02", "2027-04-16"),
    );
    const { charges } = computeCharges(plan({ basis: "area", amount: 300 }), "2027-04", [
      flat("a", { area }),
    ]);
    expect(charges).toMatchObject([{ amount: 22_500 }]);
  });

  it("a vacant unit is not reported as lacking a payer if its owner is known", () => {
    const units = [unit([], { owners: [holder("ida", "2027-04-11")] })];
    expect(
      computeCharges(plan({ payer: "tenant" }), "2027-04", units).open,
    ).toMatchObject([{ days: 10 }]);
  });
});

it.each([
  [
    "three joint owners",
    ["Cy", "Ben", "Ann"],
    ["2015-01-01", "2016-01-01", null],
    [null, "2026-02-28", "2026-01-31"],
    ["Ann", "Ben", "Cy"],
  ],
  [
    "an owner who returns",
    ["Ann", "Ben", "Ann"],
    [null, null, null],
    ["2026-01-31", "2026-02-28", null],
    ["Ann", "Ben", "Ann"],
  ],
])(
  "joint payers keep the order in which they were first charged: %s",
  (_, names, firstDays, lastDays, order) => {
    const at = "2026-01-01T00:00:00.000Z";
    const fees = {
      Ann: { from: "2026-01-01", recordedAt: at },
      Ben: { from: "2026-02-01", recordedAt: at },
    };
    const people = names.map((name, n) => ({
      name,
      userId: null,
      relation: "owner",
      from: firstDays[n],
      to: lastDays[n],
      since: at,
      until: null,
    }));
    const holders = computeHolders(people, "owner", "UTC", ({ name }) => fees[name]);
    expect(
      holders.filter(({ to }) => to === null || to > at).map(({ name }) => name),
    ).toEqual(order);
  },
);
