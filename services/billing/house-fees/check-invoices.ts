/**
 * Compares fee invoices with the current records of who paid for each unit on which days, and at what price. This file
 * does not access the database.
 */
import { isAppError } from "#shared/domain/app-error-regenerator";
import { countDays, type Span, subtractSpans } from "./calendar.ts";
import { type Holder, listHolderDays } from "./holders.ts";
import { findChargedHolders } from "./identity.ts";
import type { Charge, Pricing } from "./plan.ts";
import type { FeeInvoice } from "./unit-history.ts";

export interface CheckedInvoice {
  invoice: FeeInvoice;
  unitName: string;
  /**
   * The invoice's days, split by the person who owes them. Days that the invoice's current payer could owe are assigned
   * to that payer, so that an invoice doesn't move from one joint owner to another.
   */
  parts: { holder: Holder; days: Span; isInvoicePayer: boolean }[];
  /** Whether the invoice charges its payer for days that this payer doesn't owe. */
  isWrong: boolean;
  /** Whether the plan applies and the unit is in use on all days of the invoice. */
  isInForce: boolean;
}

export const NO_CONFIRMED_NOTES = { ids: [], amount: 0, discount: 0 };

export function checkPayers(
  { units }: Pricing,
  activeInvoices: readonly FeeInvoice[],
): CheckedInvoice[] {
  const byId = new Map(units.map((unit) => [unit.unitId, unit]));
  return activeInvoices.flatMap((invoice) => {
    const { unitId, period } = invoice;
    const unit = byId.get(unitId);
    if (!unit) return [];
    const { name: unitName, holders, joint: jointHolders = [], inUse } = unit;
    const chargedHolders = findChargedHolders(invoice, [...holders, ...jointHolders]);
    const daysNotInUse = subtractSpans(period, inUse ? [inUse] : []);
    const parts: CheckedInvoice["parts"] = [];
    for (const holder of [...chargedHolders, ...holders])
      for (const unassignedDays of subtractSpans(period, [
        ...daysNotInUse,
        ...parts.map(({ days }) => days),
      ]))
        for (const part of listHolderDays([holder], unassignedDays))
          parts.push({ ...part, isInvoicePayer: chargedHolders.includes(holder) });
    parts.sort((a, b) => a.days.from.localeCompare(b.days.from));
    const payerDays = parts.flatMap(({ days, isInvoicePayer }) =>
      isInvoicePayer ? days : [],
    );
    // An invoice doesn't count as wrong if its payer was deleted from the unit and no other payer is known for its
    // days.
    const isPayerUnknown =
      chargedHolders.length + parts.length + daysNotInUse.length === 0;
    const isWrong = !isPayerUnknown && subtractSpans(period, payerDays).length > 0;
    return { invoice, unitName, parts, isWrong, isInForce: daysNotInUse.length === 0 };
  });
}

/**
 * Returns how much of an invoice's credit notes was a discount, as opposed to the reversal of an overcharge. The
 * correct price tells which it was. For example, take an invoice of €340 with a credit note of €30. If the correct
 * price is €340, the discount is €30. If it is €310, the discount is 0. Credit notes that a manager has answered for
 * count as answered.
 * @returns undefined if the correct price fits neither case
 * @throws the errors of `priceDays`
 */
export function findDiscount(
  { periodSpan, priceDays }: Pricing,
  invoice: FeeInvoice,
): number | undefined {
  const { unitId, period, total, credited = 0, goodwill = 0, rebate = 0 } = invoice;
  const price = priceDays(unitId, period);
  // Allows a rounding difference of one cent (minor unit) if the invoice covers only part of a period. Earlier releases
  // rounded the period's amount before they prorated it.
  const tolerance = countDays(period) < countDays(periodSpan) ? 1 : 0;
  const confirmed = invoice.confirmedNotes ?? NO_CONFIRMED_NOTES;
  return [0, credited - confirmed.amount, goodwill]
    .map((guess) => confirmed.discount + guess)
    .find(
      (discount) => Math.abs(total - credited + rebate + discount - price) <= tolerance,
    );
}

/**
 * Returns whether the invoice's amount differs from the price of its days, even after allowing for its credit notes.
 * @throws the errors of `priceDays`
 */
export const isMispriced = (pricing: Pricing, invoice: FeeInvoice): boolean =>
  findDiscount(pricing, invoice) === undefined;

/**
 * Returns whether the price differs from what the invoice has charged before its unconfirmed credit notes.
 * @throws the errors of `priceDays`
 */
export const hasPriceChanged = (pricing: Pricing, invoice: FeeInvoice): boolean =>
  isMispriced(pricing, {
    ...invoice,
    credited: invoice.confirmedNotes?.amount ?? 0,
    goodwill: 0,
  });

/**
 * Estimates how much of an invoice's credit notes was a discount, when the fee's price has changed since. First it
 * computes by how much the invoice was too high when it was credited. Credit notes that are marked as a mistake
 * reversed that overcharge, and everything else that was credited is a discount.
 * @param pricings the prices that may have applied when the invoice was credited
 */
export function estimateDiscount(
  invoice: FeeInvoice,
  pricings: readonly Pricing[],
): number {
  const { unitId, period, total, credited = 0, goodwill = 0, rebate = 0 } = invoice;
  const { amount, discount } = invoice.confirmedNotes ?? NO_CONFIRMED_NOTES;
  try {
    const overcharges = pricings.map(
      ({ priceDays }) => total + rebate - (amount - discount) - priceDays(unitId, period),
    );
    return discount + Math.max(goodwill, credited - amount - Math.max(0, ...overcharges));
  } catch (error) {
    // The old price can't be computed, so the overcharge is unknown. The discount is then `goodwill`, the sum of the
    // credit notes that are not marked as a mistake.
    if (isAppError(error)) return discount + goodwill;
    throw error;
  }
}

/**
 * Returns the charges that should have been invoiced for the invoice's days.
 * @throws the errors of `priceDays`
 */
export const listRecharges = (
  { priceDays }: Pricing,
  { invoice: { unitId }, unitName, parts }: CheckedInvoice,
): Charge[] =>
  parts
    .map(({ holder, days }) => ({
      unitId,
      unitName,
      holder,
      days,
      amount: priceDays(unitId, days),
    }))
    .filter(({ amount }) => amount > 0);
