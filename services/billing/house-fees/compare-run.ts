/** Compares the invoices and drafts of a run with what its plan says. Previews, drafting and issuing all use it. Pure. */
import { daysOf, without } from "./calendar.ts";
import { type Charges, chargesOf, type PlanDoc, parsePeriod } from "./plan.ts";
import type { Standing, UnitFacts } from "./unit-history.ts";
import type { Occupancy } from "./units.ts";
import { wrongAmong } from "./wrong-payers.ts";

export interface PlanPeriod {
  plan: PlanDoc;
  period: string;
  units: readonly UnitFacts[];
  knownAs: Occupancy["knownAs"];
}

export interface Comparison extends Charges {
  /** Invoices and drafts with days that are not their payer's. */
  wrong: Standing[];
  /** Drafts with another amount or payer than the plan's. Their days count as missing. */
  outdated: Standing[];
  /** Issued invoices with another amount than the plan's. */
  mispriced: Standing[];
}

/** @throws as `chargesOf` */
export function compareRun(
  { plan, period, units, knownAs }: PlanPeriod,
  standing: readonly Standing[],
): Comparison {
  const whole = parsePeriod(plan, period);
  const all = chargesOf(plan, period, units, standing);
  const wrong = new Set(
    wrongAmong(standing, all.units, all.span, knownAs).map(({ invoice }) => invoice),
  );
  const price = ({ unitId, period: days }: Standing): number => all.priceOf(unitId, days);
  const inUse = new Map(all.units.map((unit) => [unit.unitId, unit.inUse]));
  // Days on which the plan or the unit was not in force make an invoice wrong instead.
  const isInForce = ({ unitId, period: days }: Standing): boolean =>
    without(days, [inUse.get(unitId) ?? []].flat()).length === 0;
  const isOutdated = (one: Standing): boolean =>
    one.number === null && (wrong.has(one) || one.total !== price(one));
  const isMispriced = (one: Standing): boolean => {
    // A correction after a move divides an amount that was rounded already.
    const rounding = daysOf(one.period) < daysOf(whole) ? 1 : 0;
    const amounts = [one.total, one.total - (one.credited ?? 0)];
    return amounts.every((amount) => Math.abs(amount - price(one)) > rounding);
  };
  const outdated = standing.filter(isOutdated);
  const kept = standing.filter((one) => !isOutdated(one));
  return {
    ...(outdated.length > 0 ? chargesOf(plan, period, units, kept) : all),
    wrong: [...wrong],
    outdated,
    mispriced: kept.filter((one) => isInForce(one) && isMispriced(one)),
  };
}
