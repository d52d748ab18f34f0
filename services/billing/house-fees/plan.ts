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
}

export interface Charges {
  span: Span;
  /** The units, with their days in the period. */
  units: UnitFacts[];
  /** What some days of a unit cost. */
  priceOf(unitId: string, days: Span): number;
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
 * Computes what everybody owes for a period, prorated by day, and what of it is still to be invoiced. A unit's parts
 * always add up to its total. Previews and runs both use it.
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
  if (all.length === 0) throw new PlanWithoutUnitsError();
  const own = findUnitAmounts(plan.unitAmounts ?? [], span.from);
  const stretches = listStretches(window, all, standing, plan.basis === "share");
  const priced = stretches.map(({ days, units }) => {
    const byPlan = units.filter(({ unitId }) => (own.get(unitId) ?? null) === null);
    const full = fullAmounts(plan, findRate(plan, span.from), units, byPlan);
    const prices = units.map(
      ({ unitId }, at) => [unitId, own.get(unitId) ?? full[at] ?? 0] as const,
    );
    return { days, prices: new Map(prices) };
  });
  const priceOf = (unitId: string, asked: Span): number =>
    priced.reduce((sum, { days, prices }) => {
      const some = common(days, asked);
      return some ? sum + prorated(prices.get(unitId) ?? 0, span, some) : sum;
    }, 0);
  const coveredIn = Map.groupBy(standing, ({ unitId }) => unitId);
  const units = withDaysInUse(all, stretches, standing);
  const result: Charges = {
    span: window,
    units,
    priceOf,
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

/** The units with their days in a period. Unlike `chargesOf`, it needs no shares or areas. */
export const listUnitsIn = (
  plan: PlanDoc,
  span: Span,
  units: readonly UnitFacts[],
  standing: readonly Standing[],
): UnitFacts[] =>
  withDaysInUse(
    units,
    listStretches(span, units, standing, plan.basis === "share"),
    standing,
  );

export const viewPlan = viewOf(
  PlanSchema,
  ({ automatic = null, earlierRates = [] }: PlanDoc) => ({
    earlierRates,
    automatic,
  }),
);
