/**
 * Carries two things over from a fee invoice that a correction has replaced to the new invoices: the payer's rebate (a
 * discount from credit notes), and the day on which the ledger recorded the fee. This file does not access the
 * database.
 */
import { intersect, subtractSpans } from "./calendar.ts";
import {
  findUnrecordedDiscount,
  hasGuessedRefund,
  priceExcessRefund,
} from "./earlier-invoices.ts";
import { type Holder, listHolderDays } from "./holders.ts";
import { findChargedHolders } from "./identity.ts";
import type { Charge, Pricing } from "./plan.ts";
import type {
  BillableUnit,
  FeeInvoice,
  GrantedDiscount,
  ReplacedInvoice,
} from "./unit-history.ts";

/**
 * Returns the discount that a wrong invoice passes on to the invoices that replace it. A credit note counts only with
 * the discount that a manager has confirmed.
 */
export function findGrantedDiscount(
  invoice: FeeInvoice,
  replacedInvoices: readonly ReplacedInvoice[],
): GrantedDiscount {
  const { number, confirmedNotes } = invoice;
  if (number === null) return { granted: 0 };
  return {
    granted:
      findUnrecordedDiscount(invoice, replacedInvoices) + (confirmedNotes?.discount ?? 0),
    ...(confirmedNotes && { isDiscountConfirmed: true }),
  };
}

interface RebateEntry {
  invoice: FeeInvoice;
  grant: GrantedDiscount;
}

/**
 * Tracks the rebates of one period: the discounts that each payer was granted, minus what their invoices have already
 * deducted.
 */
export class Rebates {
  readonly #pricing: Pricing;
  readonly #units: Map<string, BillableUnit>;
  readonly #entries = new Map<string, RebateEntry[]>();

  constructor(
    pricing: Pricing,
    activeInvoices: readonly FeeInvoice[],
    replacedInvoices: readonly ReplacedInvoice[],
  ) {
    this.#pricing = pricing;
    this.#units = new Map(pricing.units.map((unit) => [unit.unitId, unit]));
    for (const invoice of replacedInvoices) this.add(invoice, invoice);
    for (const invoice of activeInvoices)
      this.add(invoice, { granted: -(invoice.rebate ?? 0) });
  }

  add(invoice: FeeInvoice, grant: GrantedDiscount): void {
    if (grant.granted === 0 && !invoice.confirmedNotes && !hasGuessedRefund(grant))
      return;
    this.#entries.getOrInsert(invoice.unitId, []).push({ invoice, grant });
  }

  /**
   * Returns whether a payer's invoice must be replaced to deduct the discounts that a manager has confirmed. Either a
   * discount is not deducted yet, or the invoice deducts a guess that the manager's answer has lowered.
   * @throws the errors of `priceDays`
   */
  needsOtherRebate({ unitId, rebate = 0 }: FeeInvoice, holder: Holder): boolean {
    const unit = this.#units.get(unitId);
    if (!unit) return false;
    const payerEntries = this.#findEntries(unit, holder);
    const confirmed = payerEntries.filter(({ grant }) => grant.isDiscountConfirmed);
    if (confirmed.length === 0) return false;
    const remaining = this.#sumRemaining(unit, payerEntries);
    const hasReplacedGuess = confirmed.some(({ invoice }) => invoice.confirmedNotes);
    return remaining > 0 || (remaining < 0 && rebate > 0 && hasReplacedGuess);
  }

  #findEntries(
    { unitId, holders, joint: jointHolders = [] }: BillableUnit,
    holder: Holder,
  ): RebateEntry[] {
    return (this.#entries.get(unitId) ?? []).filter(({ invoice }) =>
      findChargedHolders(invoice, [...holders, ...jointHolders]).includes(holder),
    );
  }

  /**
   * Deducts each payer's remaining rebate from their charges. A charge that is fully covered is left out.
   * @throws the errors of `priceDays`
   */
  deduct(charges: readonly Charge[]): Charge[] {
    return charges.flatMap((charge) => {
      const { unitId, holder, amount } = charge;
      const unit = this.#units.get(unitId);
      if (!unit) return charge;
      const payerEntries = this.#findEntries(unit, holder);
      const rebate = Math.min(amount, this.#sumRemaining(unit, payerEntries));
      if (!payerEntries[0] || rebate <= 0) return charge;
      this.add(payerEntries[0].invoice, { granted: -rebate });
      return rebate === amount ? [] : { ...charge, amount: amount - rebate, rebate };
    });
  }

  #sumRemaining(unit: BillableUnit, entries: readonly RebateEntry[]): number {
    return entries.reduce(
      (sum, { invoice, grant }) =>
        sum + grant.granted + priceExcessRefund(this.#pricing, unit, invoice, grant),
      0,
    );
  }
}

/**
 * Returns charges for the days of a cancelled invoice that had no payer when it was corrected, but have a payer now.
 * For example, the next tenant may have been entered only after the correction.
 * @throws the errors of `priceDays`
 */
export function listNewlyOwedCharges(
  unit: BillableUnit,
  { priceDays }: Pricing,
  { days }: ReplacedInvoice,
  activeInvoices: readonly FeeInvoice[],
): Charge[] {
  const { unitId, name: unitName, holders, inUse } = unit;
  const invoicedDays = activeInvoices.flatMap((invoice) =>
    invoice.unitId === unitId ? invoice.period : [],
  );
  return days
    .flatMap((span) => (inUse && intersect(span, inUse)) || [])
    .flatMap((span) => subtractSpans(span, invoicedDays))
    .flatMap((uninvoicedDays) => listHolderDays(holders, uninvoicedDays))
    .map((part) => ({ unitId, unitName, ...part, amount: priceDays(unitId, part.days) }))
    .filter(({ amount }) => amount > 0);
}

/**
 * Sets `replaces` on a charge whose days a replaced invoice had covered, so that the ledger records the charge on the
 * day of that invoice.
 */
export function withReplacedInvoice(
  charge: Charge,
  replacedInvoices: readonly ReplacedInvoice[],
): Charge {
  const replaces = replacedInvoices.find(
    ({ unitId, days }) =>
      unitId === charge.unitId && days.some((span) => intersect(span, charge.days)),
  );
  return replaces ? { ...charge, replaces } : charge;
}
