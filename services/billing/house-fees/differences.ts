/** Compares what was charged with what the dated facts say. Pure. */
import { isAppError } from "#shared/domain/app-error-regenerator";
import { daysOf, type Span, without } from "./calendar.ts";
import { type Holder, within } from "./holders.ts";
import { findCharged } from "./identity.ts";
import type { Charge, Pricing } from "./plan.ts";
import type { Standing } from "./unit-history.ts";

export interface Checked {
  invoice: Standing;
  unitName: string;
  /** Who owes its days. Its own payer comes first, so that joint owners don't change places. */
  parts: { holder: Holder; days: Span; isOwn: boolean }[];
  /** It has days that are not its payer's. */
  isWrong: boolean;
  /** The plan and the unit are in force on all its days. */
  isInForce: boolean;
}

export function checkPayers(
  { units }: Pricing,
  standing: readonly Standing[],
): Checked[] {
  const byId = new Map(units.map((unit) => [unit.unitId, unit]));
  return standing.flatMap((invoice) => {
    const { unitId, period } = invoice;
    const unit = byId.get(unitId);
    if (!unit) return [];
    const { name: unitName, holders, joint = [], inUse } = unit;
    const own = findCharged(invoice, [...holders, ...joint]);
    const ended = without(period, inUse ? [inUse] : []);
    const parts: Checked["parts"] = [];
    for (const holder of [...own, ...holders])
      for (const free of without(period, [...ended, ...parts.map(({ days }) => days)]))
        for (const part of within([holder], free))
          parts.push({ ...part, isOwn: own.includes(holder) });
    parts.sort((a, b) => a.days.from.localeCompare(b.days.from));
    const theirs = parts.flatMap(({ days, isOwn }) => (isOwn ? days : []));
    // The draft for a deleted person stays until somebody else is known.
    const isUnknown = own.length + parts.length + ended.length === 0;
    const isWrong = !isUnknown && without(period, theirs).length > 0;
    return { invoice, unitName, parts, isWrong, isInForce: ended.length === 0 };
  });
}

/**
 * A credit note either takes back what was charged too much, or grants a rebate, which a correction must keep. The
 * price says which. @returns the rebate; undefined if the invoice has another price @throws as `priceOf`
 */
export function findGranted(
  { whole, priceOf }: Pricing,
  invoice: Standing,
): number | undefined {
  const { unitId, period, total, credited = 0, goodwill = 0, rebate = 0 } = invoice;
  const price = priceOf(unitId, period);
  // Earlier releases divided an amount that was rounded already.
  const rounding = daysOf(period) < daysOf(whole) ? 1 : 0;
  return [0, credited, goodwill].find(
    (some) => Math.abs(total - credited + rebate + some - price) <= rounding,
  );
}

/** @throws as `priceOf` */
export const isMispriced = (pricing: Pricing, invoice: Standing): boolean =>
  findGranted(pricing, invoice) === undefined;

/**
 * The rebate of an invoice whose price has changed since. A credit note for a mistake has taken back no more than the
 * invoice was too high then. @param pricings by what was known when it was credited
 */
export function estimateGranted(invoice: Standing, pricings: readonly Pricing[]): number {
  const { unitId, period, total, credited = 0, goodwill = 0, rebate = 0 } = invoice;
  try {
    const excess = pricings.map(
      ({ priceOf }) => total + rebate - priceOf(unitId, period),
    );
    return Math.max(goodwill, credited - Math.max(0, ...excess));
  } catch (error) {
    // There was no price then, so the manager's word counts.
    if (isAppError(error)) return goodwill;
    throw error;
  }
}

/** What should have been charged for an invoice's days. @throws as `priceOf` */
export const listRecharges = (
  { priceOf }: Pricing,
  { invoice: { unitId }, unitName, parts }: Checked,
): Charge[] =>
  parts
    .map(({ holder, days }) => ({
      unitId,
      unitName,
      holder,
      days,
      amount: priceOf(unitId, days),
    }))
    .filter(({ amount }) => amount > 0);
