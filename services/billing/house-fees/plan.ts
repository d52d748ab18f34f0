/** Charge plans: what each unit of a building owes in each period. Pure. */
import type { Static } from "typebox";
import type { ResourceDoc } from "#shared/fields";
import { viewOf } from "#shared/view";
import { BASIS_POINTS, shareOf, split } from "../basics/money.ts";
import type { TaxCategory } from "../invoices/tax.ts";
import {
  common,
  daysOf,
  EXAMPLES,
  type Interval,
  prorated,
  type Span,
  spanOf,
  without,
} from "./calendar.ts";
import {
  AreaMissingError,
  PeriodUnknownError,
  PlanNotDueError,
  PlanWithoutUnitsError,
  ShareMissingError,
  SharesNotWholeError,
} from "./errors.ts";
import { type Holder, within } from "./holders.ts";
import { findRate, type Rate, type Rates } from "./rates.ts";
import { type PlanInputSchema, PlanSchema } from "./schemas.ts";
import { findUnitAmounts, type UnitAmount } from "./unit-amounts.ts";
import {
  listStretches,
  type Standing,
  type Stretch,
  type UnitFacts,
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
  /** Day of the first month of the period. */
  dueDay: number;
  from: string;
  to: string | null;
  payer: "owner" | "tenant";
  /** Absent in plans created by earlier releases. */
  automatic?: "draft" | "issue" | null;
  unitAmounts?: UnitAmount[];
}

export interface Charge {
  unitId: string;
  unitName: string;
  holder: Holder;
  days: Span;
  amount: number;
  /** An earlier credit note that is taken off `amount`. */
  rebate?: number;
  /** The corrected invoice that had these days. */
  replaces?: Standing;
}

/** What the dated facts say about one period of a plan. */
export interface Pricing {
  whole: Span;
  /** The units, with the days on which both they and the plan are in force. */
  units: UnitFacts[];
  /** What some days of a unit cost. @throws SharesNotWholeError, ShareMissingError, AreaMissingError */
  priceOf(unitId: string, days: Span): number;
}

export interface Charges extends Pricing {
  span: Span;
  /** Everything that is owed. */
  charges: Charge[];
  /** What of it no invoice covers yet. */
  missing: Charge[];
  /** Units with days for which no payer is known. */
  open: { unitId: string; unitName: string; days: number }[];
  /** These days, by the unit's id. */
  openDays: Map<string, Span[]>;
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

/** The days of a period on which the plan is in force. */
export const windowOf = ({ from, to }: PlanDoc, span: Span): Span | undefined =>
  common(span, { from, to: to ?? span.to });

/** @throws PeriodUnknownError */
export function parsePeriod(
  { interval }: PlanDoc,
  period: string,
  path = "/period",
): Span {
  const span = spanOf(interval, period);
  if (!span) throw new PeriodUnknownError(interval, EXAMPLES[interval], path);
  return span;
}

/** Hundredths in a square metre. */
const SQUARE_METRE = 100;

/** Uses the shares set for fees, or each unit's `part` if none are set. @throws SharesNotWholeError, ShareMissingError */
function sharesOf(units: readonly UnitFacts[], byPlan: readonly UnitFacts[]): number[] {
  if (units.every(({ share }) => share === null)) {
    const lacking = byPlan.filter(({ part }) => part === null);
    if (lacking[0]) throw new ShareMissingError(lacking[0].name, lacking);
    return units.map(({ part }) => part ?? 0);
  }
  const shares = units.map(({ share }) => share ?? 0);
  const sum = shares.reduce((all, share) => all + share, 0);
  if (sum !== BASIS_POINTS) throw new SharesNotWholeError(sum);
  return shares;
}

/**
 * @param byPlan the units without an own amount. Only they need a share or an area
 * @throws SharesNotWholeError, ShareMissingError, AreaMissingError
 */
function fullAmounts(
  { basis }: PlanDoc,
  { amount }: Rate,
  units: readonly UnitFacts[],
  byPlan: readonly UnitFacts[],
): number[] {
  if (basis === "unit" || byPlan.length === 0) return units.map(() => amount);
  if (basis === "share") return split(amount, sharesOf(units, byPlan));
  const lacking = byPlan.filter(({ area }) => area === null);
  if (lacking[0]) throw new AreaMissingError(lacking[0].name, lacking);
  return units.map(({ area }) => shareOf(amount, area ?? 0, SQUARE_METRE));
}

/**
 * Prices a period by day. Previews, runs, corrections and the close all use it. A unit's parts always add up to its total.
 * Days are priced on demand, so a share that is missing on other days is no obstacle. @throws PeriodUnknownError
 */
export function pricePeriod(
  plan: PlanDoc,
  period: string,
  all: readonly UnitFacts[],
  standing: readonly Standing[],
): Pricing {
  const span = parsePeriod(plan, period);
  const window = windowOf(plan, span);
  const own = findUnitAmounts(plan.unitAmounts ?? [], span.from);
  const stretches = window
    ? listStretches(window, all, standing, plan.basis === "share")
    : [];
  const known = new Map<Stretch, Map<string, number>>();
  function priceStretch(stretch: Stretch): Map<string, number> {
    const { units } = stretch;
    const byPlan = units.filter(({ unitId }) => (own.get(unitId) ?? null) === null);
    const full = fullAmounts(plan, findRate(plan, span.from), units, byPlan);
    const prices = new Map(
      units.map(({ unitId }, at) => [unitId, own.get(unitId) ?? full[at] ?? 0]),
    );
    known.set(stretch, prices);
    return prices;
  }
  return {
    whole: span,
    units: withDaysInUse(all, stretches, standing),
    priceOf: (unitId, asked) =>
      stretches.reduce((sum, stretch) => {
        const days = common(stretch.days, asked);
        if (!days) return sum;
        const prices = known.get(stretch) ?? priceStretch(stretch);
        return sum + prorated(prices.get(unitId) ?? 0, span, days);
      }, 0),
  };
}

/**
 * Computes what everybody owes for a period, and what of it is still to be invoiced.
 * @throws PeriodUnknownError, PlanNotDueError, PlanWithoutUnitsError, SharesNotWholeError, ShareMissingError,
 * AreaMissingError
 */
export function chargesOf(
  plan: PlanDoc,
  period: string,
  all: readonly UnitFacts[],
  standing: readonly Standing[] = [],
): Charges {
  const span = parsePeriod(plan, period);
  const window = windowOf(plan, span);
  if (!window) throw new PlanNotDueError(plan.from, plan.to);
  if (!all[0]) throw new PlanWithoutUnitsError();
  const pricing = pricePeriod(plan, period, all, standing);
  const { units, priceOf } = pricing;
  // A missing share or area is reported even if nobody is charged yet.
  priceOf(all[0].unitId, window);
  const own = findUnitAmounts(plan.unitAmounts ?? [], span.from);
  const coveredIn = Map.groupBy(standing, ({ unitId }) => unitId);
  const result: Charges = {
    ...pricing,
    span: window,
    charges: [],
    missing: [],
    open: [],
    openDays: new Map(),
  };
  for (const { unitId, name: unitName, holders, owners = [], inUse } of units) {
    if (!inUse) continue;
    const taken = (coveredIn.get(unitId) ?? []).map(({ period: days }) => days);
    const chargeOf = (holder: Holder, days: Span): Charge[] => {
      const amount = priceOf(unitId, days);
      return amount > 0 ? [{ unitId, unitName, holder, days, amount }] : [];
    };
    for (const { holder, days } of within(holders, inUse)) {
      result.charges.push(...chargeOf(holder, days));
      result.missing.push(
        ...without(days, taken).flatMap((some) => chargeOf(holder, some)),
      );
    }
    const open = without(
      inUse,
      within([...holders, ...owners], inUse).map(({ days }) => days),
    );
    if (open.length === 0 || own.get(unitId) === 0) continue;
    result.open.push({
      unitId,
      unitName,
      days: open.reduce((sum, some) => sum + daysOf(some), 0),
    });
    result.openDays.set(unitId, open);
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
