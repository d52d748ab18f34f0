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

/** The data that a unit's charges depend on. */
export interface UnitFacts {
  unitId: string;
  name: string;
  /** The unit's share of the building in basis points, if a manager has set one for fees. */
  share: number | null;
  /** The unit's share from the list of residents, on the building's own scale. */
  part: number | null;
  /** Hundredths of a square metre. */
  area: number | null;
  holders: readonly Holder[];
  /** Who owns or rents it together with the holders. */
  joint?: readonly Holder[];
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
  /** What each unit costs for the whole period, by its id. */
  prices: Map<string, number>;
  /** Everything that is owed. */
  charges: Charge[];
  /** What of it no invoice covers yet. */
  missing: Charge[];
  /** Units with days for which no payer is known. */
  open: { unitId: string; unitName: string; days: number }[];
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

/** A draft or an invoice of a run that is neither discarded nor fully credited. */
export interface Standing {
  _id: string;
  unitId: string;
  period: Span;
  number: string | null;
  payerId: string | null;
  buyer: { name: string };
  total: number;
  credited?: number;
}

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
  units: readonly UnitFacts[],
  standing: readonly Standing[] = [],
): Charges {
  const span = parsePeriod(plan, period);
  const window = windowOf(plan, span);
  if (!window) throw new PlanNotDueError(plan.from, plan.to);
  if (units.length === 0) throw new PlanWithoutUnitsError();
  const own = findUnitAmounts(plan.unitAmounts ?? [], span.from);
  const byPlan = units.filter(({ unitId }) => (own.get(unitId) ?? null) === null);
  const full = fullAmounts(plan, findRate(plan, span.from), units, byPlan);
  const coveredIn = Map.groupBy(standing, ({ unitId }) => unitId);
  const prices = new Map(
    units.map(({ unitId }, index) => [unitId, own.get(unitId) ?? full[index] ?? 0]),
  );
  const result: Charges = { span: window, prices, charges: [], missing: [], open: [] };
  units.forEach(({ unitId, name: unitName, holders }) => {
    const taken = (coveredIn.get(unitId) ?? []).map(({ period: days }) => days);
    const chargeOf = (holder: Holder, days: Span): Charge[] => {
      const amount = prorated(prices.get(unitId) ?? 0, span, days);
      return amount > 0 ? [{ unitId, unitName, holder, days, amount }] : [];
    };
    let open = daysOf(window);
    for (const { holder, days } of within(holders, window)) {
      open -= daysOf(days);
      result.charges.push(...chargeOf(holder, days));
      result.missing.push(
        ...without(days, taken).flatMap((some) => chargeOf(holder, some)),
      );
    }
    if (open > 0 && own.get(unitId) !== 0)
      result.open.push({ unitId, unitName, days: open });
  });
  return result;
}

export const viewPlan = viewOf(
  PlanSchema,
  ({ automatic = null, earlierRates = [] }: PlanDoc) => ({
    earlierRates,
    automatic,
  }),
);
