/** What outlasts a fee that a correction has replaced: the rebate of its payer, and the day on which it was booked. Pure. */
import type { InvoiceDoc } from "../invoices/model.ts";
import { common, daysOf, type Span, without } from "./calendar.ts";
import { type Holder, within } from "./holders.ts";
import { findCharged } from "./identity.ts";
import type { Charge, Pricing } from "./plan.ts";
import type { Standing, UnitFacts } from "./unit-history.ts";

/** What the credit notes of a fee have granted. */
export interface Grant
  extends Pick<InvoiceDoc, "mistake" | "undecidedNoteIds" | "isDiscountConfirmed"> {
  granted: number;
}

export interface Replaced extends Standing, Grant {
  /** Its days, except those of a later invoice that is cancelled too. */
  days: Span[];
}

/** The days of an invoice that its payer does not owe. */
export function listRemovedDays(
  { holders, joint = [], inUse }: UnitFacts,
  invoice: Standing,
): Span[] {
  const own = inUse ? within(findCharged(invoice, [...holders, ...joint]), inUse) : [];
  return without(
    invoice.period,
    own.map(({ days }) => days),
  );
}

/** @param price of all the invoice's days when it was credited, because a note refers to that @throws as `priceOf` */
function priceRemovedDays(
  { priceOf }: Pricing,
  unit: UnitFacts,
  invoice: Standing,
  price: number,
): number {
  const { unitId, period } = invoice;
  const priceDays = (days: Span): number =>
    priceOf(unitId, period) === price
      ? priceOf(unitId, days)
      : Math.ceil((price * daysOf(days)) / daysOf(period));
  return listRemovedDays(unit, invoice).reduce((sum, days) => sum + priceDays(days), 0);
}

type Entry = Grant & { invoice: Standing };

/** What each payer of a unit was granted for a period, less what their invoices have taken off. */
export class Rebates {
  readonly #pricing: Pricing;
  readonly #units: Map<string, UnitFacts>;
  readonly #entries = new Map<string, Entry[]>();

  constructor(
    pricing: Pricing,
    standing: readonly Standing[],
    replaced: readonly Replaced[],
  ) {
    this.#pricing = pricing;
    this.#units = new Map(pricing.units.map((unit) => [unit.unitId, unit]));
    for (const one of replaced) this.add(one, one.granted, one);
    for (const one of standing) this.add(one, -(one.rebate ?? 0));
  }

  add(
    invoice: Standing,
    granted: number,
    { mistake, isDiscountConfirmed }: Partial<Grant> = {},
  ): void {
    const { unitId } = invoice;
    if (granted !== 0 || mistake)
      this.#entries.set(unitId, [
        ...(this.#entries.get(unitId) ?? []),
        {
          invoice,
          granted,
          ...(mistake && { mistake }),
          ...(isDiscountConfirmed && { isDiscountConfirmed }),
        },
      ]);
  }

  /** Whether a payer has a confirmed discount that no invoice or draft deducts yet. @throws as `priceOf` */
  hasUnusedDiscount(unitId: string, holder: Holder): boolean {
    const unit = this.#units.get(unitId);
    if (!unit) return false;
    const own = this.#findEntries(unit, holder);
    return (
      own.some(({ isDiscountConfirmed }) => isDiscountConfirmed) &&
      this.#sumLeft(unit, own) > 0
    );
  }

  #findEntries({ unitId, holders, joint = [] }: UnitFacts, holder: Holder): Entry[] {
    return (this.#entries.get(unitId) ?? []).filter(({ invoice }) =>
      findCharged(invoice, [...holders, ...joint]).includes(holder),
    );
  }

  /**
   * How much of the credit notes newly counts as being for the days that leave the invoice's payer. Its grant must
   * have been added. @throws as `priceOf`
   */
  findSetOff(invoice: Standing, { granted, mistake }: Grant): number {
    const { unitId, accountId, rebate = 0 } = invoice;
    const unit = this.#units.get(unitId);
    const own = (this.#entries.get(unitId) ?? []).filter(
      (one) => one.invoice.accountId === accountId,
    );
    if (!unit || !own.some((one) => one.mistake)) return 0;
    const had = rebate + granted + (mistake?.amount ?? 0);
    return Math.max(0, had - Math.max(0, this.#sumLeft(unit, own)));
  }

  /** A charge that its rebate covers is left out. @throws as `priceOf` */
  deduct(charges: readonly Charge[]): Charge[] {
    return charges.flatMap((charge) => {
      const { unitId, holder, amount } = charge;
      const unit = this.#units.get(unitId);
      if (!unit) return charge;
      const own = this.#findEntries(unit, holder);
      const rebate = Math.min(amount, this.#sumLeft(unit, own));
      if (!own[0] || rebate <= 0) return charge;
      this.add(own[0].invoice, -rebate);
      return rebate === amount ? [] : { ...charge, amount: amount - rebate, rebate };
    });
  }

  #sumLeft(unit: UnitFacts, entries: readonly Entry[]): number {
    let left = 0;
    for (const { invoice, granted, mistake } of entries) {
      left += granted;
      // The payer keeps what a note for the removed days has beyond their price.
      if (mistake)
        left += Math.max(
          0,
          mistake.amount - priceRemovedDays(this.#pricing, unit, invoice, mistake.price),
        );
    }
    return left;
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
