/** Charge plans: what each unit of a building owes in each period. Pure. */
import type { Static } from "typebox";
import type { ResourceDoc } from "#shared/fields";
import { viewOf } from "#shared/view";
import type { TaxCategory } from "../invoicing/tax.ts";
import { BASIS_POINTS, shareOf, split } from "../money.ts";
import {
  common,
  daysOf,
  EXAMPLES,
  type Interval,
  type Span,
  spanOf,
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
import { type PlanInputSchema, PlanSchema } from "./schemas.ts";

export interface PlanDoc extends ResourceDoc {
  buildingId: string;
  name: string;
  /** What `amount` applies to: each unit, the whole building (split by shares), or one square metre. */
  basis: "unit" | "share" | "area";
  amount: number;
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
  charges: Charge[];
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

/** Hundredths in a square metre. */
const SQUARE_METRE = 100;

/** Uses the shares set for fees, or each unit's `part` if none are set. @throws SharesNotWholeError, ShareMissingError */
function sharesOf(units: readonly UnitFacts[]): number[] {
  if (units.every(({ share }) => share === null))
    return units.map(({ name, part }) => {
      if (part === null) throw new ShareMissingError(name);
      return part;
    });
  const shares = units.map(({ share }) => share ?? 0);
  const sum = shares.reduce((all, share) => all + share, 0);
  if (sum !== BASIS_POINTS) throw new SharesNotWholeError(sum);
  return shares;
}

/** @throws SharesNotWholeError, ShareMissingError, AreaMissingError */
function fullAmounts({ basis, amount }: PlanDoc, units: readonly UnitFacts[]): number[] {
  if (basis === "unit") return units.map(() => amount);
  if (basis === "share") return split(amount, sharesOf(units));
  const without = units.find(({ area }) => area === null);
  if (without) throw new AreaMissingError(without.name);
  return units.map(({ area }) => shareOf(amount, area ?? 0, SQUARE_METRE));
}

/**
 * Computes what everybody owes for a period, prorated by day. A unit's parts always add up to its total.
 * @throws PeriodUnknownError, PlanNotDueError, PlanWithoutUnitsError, SharesNotWholeError, ShareMissingError,
 * AreaMissingError
 */
export function chargesOf(
  plan: PlanDoc,
  period: string,
  units: readonly UnitFacts[],
): Charges {
  const span = spanOf(plan.interval, period);
  if (!span) throw new PeriodUnknownError(plan.interval, EXAMPLES[plan.interval]);
  const window = common(span, { from: plan.from, to: plan.to ?? span.to });
  if (!window) throw new PlanNotDueError(plan.from, plan.to);
  if (units.length === 0) throw new PlanWithoutUnitsError();
  const [days, all] = [daysOf(window), daysOf(span)];
  const full = fullAmounts(plan, units);
  const result: Charges = { span: window, charges: [], open: [] };
  units.forEach(({ unitId, name: unitName, holders }, index) => {
    const owed = shareOf(full[index] ?? 0, days, all);
    const parts = within(holders, window).map((part) => ({
      ...part,
      count: daysOf(part.days),
    }));
    const missing = days - parts.reduce((sum, { count }) => sum + count, 0);
    const amounts = split(owed, [...parts.map(({ count }) => count), missing]);
    if (missing > 0) result.open.push({ unitId, unitName, days: missing });
    parts.forEach(({ holder, days: own }, at) => {
      const amount = amounts[at] ?? 0;
      if (amount > 0)
        result.charges.push({ unitId, unitName, holder, days: own, amount });
    });
  });
  return result;
}

export const viewPlan = viewOf(PlanSchema, ({ automatic = null }: PlanDoc) => ({
  automatic,
}));
