/** What outlasts a fee that a correction has replaced: the rebate of its payer, and the day on which it was booked. Pure. */
import { common, type Span, without } from "./calendar.ts";
import { within } from "./holders.ts";
import { findCharged } from "./identity.ts";
import type { Charge, Pricing } from "./plan.ts";
import type { Standing, UnitFacts } from "./unit-history.ts";

export interface Replaced extends Standing {
  /** What its credit notes had granted. */
  granted: number;
  /** Its days, except those of a later invoice that is cancelled too. */
  days: Span[];
}

/** What each payer of a unit was granted for a period, less what their invoices have taken off. */
export class Rebates {
  readonly #units: Map<string, UnitFacts>;
  readonly #entries = new Map<string, { invoice: Standing; amount: number }[]>();

  constructor(
    { units }: Pricing,
    standing: readonly Standing[],
    replaced: readonly Replaced[],
  ) {
    this.#units = new Map(units.map((unit) => [unit.unitId, unit]));
    for (const one of replaced) this.add(one, one.granted);
    for (const one of standing) this.add(one, -(one.rebate ?? 0));
  }

  add(invoice: Standing, amount: number): void {
    const { unitId } = invoice;
    if (amount !== 0)
      this.#entries.set(unitId, [
        ...(this.#entries.get(unitId) ?? []),
        { invoice, amount },
      ]);
  }

  /** A charge that its rebate covers is left out. */
  deduct(charges: readonly Charge[]): Charge[] {
    return charges.flatMap((charge) => {
      const { unitId, holder, amount } = charge;
      const { holders = [], joint = [] } = this.#units.get(unitId) ?? {};
      const own = (this.#entries.get(unitId) ?? []).filter(({ invoice }) =>
        findCharged(invoice, [...holders, ...joint]).includes(holder),
      );
      const rebate = Math.min(
        amount,
        own.reduce((sum, one) => sum + one.amount, 0),
      );
      if (!own[0] || rebate <= 0) return charge;
      this.add(own[0].invoice, -rebate);
      return rebate === amount ? [] : { ...charge, amount: amount - rebate, rebate };
    });
  }
}

/** The days of a replaced fee that went to nobody, and that somebody owes by now. @throws as `priceOf` */
export function listOwedAgain(
  unit: UnitFacts,
  { priceOf }: Pricing,
  { days }: Replaced,
  standing: readonly Standing[],
): Charge[] {
  const { unitId, name: unitName, holders, inUse } = unit;
  const taken = standing.flatMap((one) => (one.unitId === unitId ? one.period : []));
  return days
    .flatMap((some) => (inUse && common(some, inUse)) || [])
    .flatMap((some) => without(some, taken))
    .flatMap((free) => within(holders, free))
    .map((part) => ({ unitId, unitName, ...part, amount: priceOf(unitId, part.days) }))
    .filter(({ amount }) => amount > 0);
}

/** Days that were charged before are booked as they were then. */
export function withOrigin(charge: Charge, replaced: readonly Replaced[]): Charge {
  const replaces = replaced.find(
    ({ unitId, days }) =>
      unitId === charge.unitId && days.some((some) => common(some, charge.days)),
  );
  return replaces ? { ...charge, replaces } : charge;
}
