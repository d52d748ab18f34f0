/** Charge plans: what each unit of a building owes in each period. This file does not access the database. */
import type { Static } from "typebox";
import type { ResourceDoc } from "#shared/fields";
import { viewOf } from "#shared/view";
import {
  BASIS_POINTS,
  computeShare,
  splitByWeights,
} from "../../documents/basics/money.ts";
import type { TaxCategory } from "../../documents/invoices/tax.ts";
import {
  countDays,
  type Interval,
  intersect,
  PERIOD_EXAMPLES,
  periodToSpan,
  prorate,
  type Span,
  subtractSpans,
} from "./calendar.ts";
import {
  AreaMissingError,
  PeriodUnknownError,
  PlanNotDueError,
  PlanWithoutUnitsError,
  ShareMissingError,
  SharesNotWholeError,
} from "./errors.ts";
import { type Holder, listHolderDays } from "./holders.ts";
import { findRate, type Rate, type Rates } from "./rates.ts";
import { type PlanInputSchema, PlanSchema } from "./schemas.ts";
import { findUnitAmounts, type UnitAmount } from "./unit-amounts.ts";
import {
  type BillableUnit,
  type FeeInvoice,
  type PricingSegment,
  splitIntoSegments,
  withDaysInUse,
} from "./unit-history.ts";

export interface PlanDoc extends ResourceDoc, Rates {
  buildingId: string;
  name: string;
  /** What `amount` applies to: each unit, the whole building (split by shares), or one square metre. */
  basis: "unit" | "share" | "area";
  taxRate: number;
  taxCategory: TaxCategory;
  interval: Interval;
  /** The day of the month on which the fee is due, in the first month of each period. */
  dueDay: number;
  from: string;
  to: string | null;
  payer: "owner" | "tenant";
  /**
   * Whether each period's invoices are drafted or issued automatically. If it is null or absent, a manager charges the
   * plan by hand.
   */
  automatic?: "draft" | "issue" | null;
  unitAmounts?: UnitAmount[];
}

export interface Charge {
  unitId: string;
  unitName: string;
  holder: Holder;
  days: Span;
  amount: number;
  /** A discount from an earlier credit note. It has already been subtracted from `amount`. */
  rebate?: number;
  /** The cancelled invoice that charged these days before a correction. */
  replaces?: FeeInvoice;
}

/** The prices of all units for one period of a plan. */
export interface Pricing {
  periodSpan: Span;
  /** All units of the building. Each unit's `inUse` is the range of days for which the unit is charged in this period. */
  units: BillableUnit[];
  /**
   * Returns the price of the given days for a unit.
   * @throws SharesNotWholeError, ShareMissingError, AreaMissingError
   */
  priceDays(unitId: string, days: Span): number;
}

export interface PeriodCharges extends Pricing {
  span: Span;
  /** Everything that is owed for the period. */
  charges: Charge[];
  /** The part of `charges` that no invoice or draft covers yet. */
  missingCharges: Charge[];
  /** Units with days for which no payer is known. */
  open: { unitId: string; unitName: string; days: number }[];
  /** The days for which no payer is known, by unit id. */
  daysWithoutPayer: Map<string, Span[]>;
}

export const newPlan = (
  id: string,
  input: Static<typeof PlanInputSchema>,
  buildingId: string,
  now: Date,
): PlanDoc => ({
  _id: id,
  buildingId,
  taxRate: 0,
  taxCategory: "E",
  dueDay: 1,
  payer: "owner",
  ...input,
  to: input.to ?? null,
  version: 1,
  createdAt: now,
  updatedAt: now,
});

/** Returns the days of `span` that lie between the plan's first and last day, or undefined if there are none. */
export const clipToPlanTerm = ({ from, to }: PlanDoc, span: Span): Span | undefined =>
  intersect(span, { from, to: to ?? span.to });

/**
 * Returns the first and last day of one of the plan's periods.
 * @throws PeriodUnknownError if the period's format doesn't match the plan's interval
 */
export function parsePeriod(
  { interval }: PlanDoc,
  period: string,
  path = "/period",
): Span {
  const span = periodToSpan(interval, period);
  if (!span) throw new PeriodUnknownError(interval, PERIOD_EXAMPLES[interval], path);
  return span;
}

/** Areas are stored in hundredths of a square metre. */
const HUNDREDTHS_PER_SQUARE_METRE = 100;

/**
 * Returns each unit's share of the building's costs. A manager can set shares specifically for fees (`share`). If no
 * unit has one, the general shares from the building's list of units (`listedShare`) are used.
 * @throws SharesNotWholeError, ShareMissingError
 */
function listShares(
  units: readonly BillableUnit[],
  unitsAtPlanRate: readonly BillableUnit[],
): number[] {
  if (units.every(({ share }) => share === null)) {
    const unitsWithoutShare = unitsAtPlanRate.filter(
      ({ listedShare }) => listedShare === null,
    );
    if (unitsWithoutShare[0])
      throw new ShareMissingError(unitsWithoutShare[0].name, unitsWithoutShare);
    return units.map(({ listedShare }) => listedShare ?? 0);
  }
  const shares = units.map(({ share }) => share ?? 0);
  const sum = shares.reduce((total, share) => total + share, 0);
  if (sum !== BASIS_POINTS) throw new SharesNotWholeError(sum);
  return shares;
}

/**
 * Returns what each unit would pay at the plan's rate for a whole period.
 * @param unitsAtPlanRate the units that have no individual amount. Only these units need a share or an area.
 * @throws SharesNotWholeError, ShareMissingError, AreaMissingError
 */
function computeFullAmounts(
  { basis }: PlanDoc,
  { amount }: Rate,
  units: readonly BillableUnit[],
  unitsAtPlanRate: readonly BillableUnit[],
): number[] {
  if (basis === "unit" || unitsAtPlanRate.length === 0) return units.map(() => amount);
  if (basis === "share")
    return splitByWeights(amount, listShares(units, unitsAtPlanRate));
  const unitsWithoutArea = unitsAtPlanRate.filter(({ area }) => area === null);
  if (unitsWithoutArea[0])
    throw new AreaMissingError(unitsWithoutArea[0].name, unitsWithoutArea);
  return units.map(({ area }) =>
    computeShare(amount, area ?? 0, HUNDREDTHS_PER_SQUARE_METRE),
  );
}

/**
 * Returns the pricing of a period, which gives the price of any days of a unit. The prices of a unit's days always add
 * up to its fee for the period. Prices are computed on demand, so a missing share causes an error only for the days on
 * which it is missing.
 * @throws PeriodUnknownError
 */
export function pricePeriod(
  plan: PlanDoc,
  period: string,
  allUnits: readonly BillableUnit[],
  activeInvoices: readonly FeeInvoice[],
): Pricing {
  const span = parsePeriod(plan, period);
  const planDays = clipToPlanTerm(plan, span);
  const unitAmounts = findUnitAmounts(plan.unitAmounts ?? [], span.from);
  const segments = planDays
    ? splitIntoSegments(planDays, allUnits, activeInvoices, plan.basis === "share")
    : [];
  const priceCache = new Map<PricingSegment, Map<string, number>>();
  function priceSegment(segment: PricingSegment): Map<string, number> {
    const { units } = segment;
    const unitsAtPlanRate = units.filter(
      ({ unitId }) => (unitAmounts.get(unitId) ?? null) === null,
    );
    const fullAmounts = computeFullAmounts(
      plan,
      findRate(plan, span.from),
      units,
      unitsAtPlanRate,
    );
    const prices = new Map(
      units.map(({ unitId }, index) => [
        unitId,
        unitAmounts.get(unitId) ?? fullAmounts[index] ?? 0,
      ]),
    );
    priceCache.set(segment, prices);
    return prices;
  }
  return {
    periodSpan: span,
    units: withDaysInUse(allUnits, segments, activeInvoices),
    priceDays: (unitId, requestedDays) =>
      segments.reduce((sum, segment) => {
        const days = intersect(segment.days, requestedDays);
        if (!days) return sum;
        const prices = priceCache.get(segment) ?? priceSegment(segment);
        return sum + prorate(prices.get(unitId) ?? 0, span, days);
      }, 0),
  };
}

/**
 * Computes what each payer owes for a period, and which of these charges have no invoice yet.
 * @throws PeriodUnknownError, PlanNotDueError, PlanWithoutUnitsError, SharesNotWholeError, ShareMissingError,
 * AreaMissingError
 */
export function computeCharges(
  plan: PlanDoc,
  period: string,
  allUnits: readonly BillableUnit[],
  activeInvoices: readonly FeeInvoice[] = [],
): PeriodCharges {
  const span = parsePeriod(plan, period);
  const planDays = clipToPlanTerm(plan, span);
  if (!planDays) throw new PlanNotDueError(plan.from, plan.to);
  if (!allUnits[0]) throw new PlanWithoutUnitsError();
  const pricing = pricePeriod(plan, period, allUnits, activeInvoices);
  const { units, priceDays } = pricing;
  // Called only for its errors, so that a missing share or area is reported even if no unit has a payer yet.
  priceDays(allUnits[0].unitId, planDays);
  const unitAmounts = findUnitAmounts(plan.unitAmounts ?? [], span.from);
  const invoicesByUnit = Map.groupBy(activeInvoices, ({ unitId }) => unitId);
  const result: PeriodCharges = {
    ...pricing,
    span: planDays,
    charges: [],
    missingCharges: [],
    open: [],
    daysWithoutPayer: new Map(),
  };
  for (const { unitId, name: unitName, holders, owners = [], inUse } of units) {
    if (!inUse) continue;
    const invoicedDays = (invoicesByUnit.get(unitId) ?? []).map(
      ({ period: days }) => days,
    );
    const buildCharge = (holder: Holder, days: Span): Charge[] => {
      const amount = priceDays(unitId, days);
      return amount > 0 ? [{ unitId, unitName, holder, days, amount }] : [];
    };
    for (const { holder, days } of listHolderDays(holders, inUse)) {
      result.charges.push(...buildCharge(holder, days));
      result.missingCharges.push(
        ...subtractSpans(days, invoicedDays).flatMap((uninvoicedDays) =>
          buildCharge(holder, uninvoicedDays),
        ),
      );
    }
    const daysWithoutPayer = subtractSpans(
      inUse,
      listHolderDays([...holders, ...owners], inUse).map(({ days }) => days),
    );
    if (daysWithoutPayer.length === 0 || unitAmounts.get(unitId) === 0) continue;
    result.open.push({
      unitId,
      unitName,
      days: daysWithoutPayer.reduce((sum, gap) => sum + countDays(gap), 0),
    });
    result.daysWithoutPayer.set(unitId, daysWithoutPayer);
  }
  return result;
}

export const viewPlan = viewOf(
  PlanSchema,
  ({ automatic = null, earlierRates = [] }: PlanDoc) => ({
    earlierRates,
    automatic,
  }),
);
