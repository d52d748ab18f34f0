/** Compares what was charged with what the dated facts say. Pure. */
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
 * price says which. If it fits neither, the manager's word does. @throws as `priceOf`
 */
export function checkPrice(
  { whole, priceOf }: Pricing,
  invoice: Standing,
): { rebate: number; isMispriced: boolean } {
  const { unitId, period, total, credited = 0, goodwill = 0, rebate = 0 } = invoice;
  const price = priceOf(unitId, period);
  // Earlier releases divided an amount that was rounded already.
  const rounding = daysOf(period) < daysOf(whole) ? 1 : 0;
  const granted = [0, credited, goodwill].find(
    (some) => Math.abs(total - credited + rebate + some - price) <= rounding,
  );
  return { rebate: rebate + (granted ?? goodwill), isMispriced: granted === undefined };
}

/** What should have been charged for an invoice's days. Its payer keeps a rebate, as far as they owe anything. @throws as `priceOf` */
export function listRecharges(
  pricing: Pricing,
  { invoice, unitName, parts }: Checked,
): Charge[] {
  const { unitId, credited = 0, rebate: earlier = 0 } = invoice;
  let left = credited + earlier > 0 ? checkPrice(pricing, invoice).rebate : 0;
  return parts.flatMap(({ holder, days, isOwn }) => {
    const price = pricing.priceOf(unitId, days);
    const rebate = isOwn ? Math.min(left, price) : 0;
    left -= rebate;
    return price > rebate
      ? { unitId, unitName, holder, days, amount: price - rebate, rebate }
      : [];
  });
}
