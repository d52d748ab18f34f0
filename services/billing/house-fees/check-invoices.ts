/** Compares fee invoices with the current records of who paid for each unit on which days, and at what price. Pure. */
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
   * Who owes which of the invoice's days. The invoice's own payer is preferred, so that an invoice doesn't move from
   * one joint owner to another.
   */
  parts: { holder: Holder; days: Span; isInvoicePayer: boolean }[];
  /** Whether the invoice charges its payer for days that this payer doesn't owe. */
  isWrong: boolean;
  /** Whether the plan applies and the unit is in use on all days of the invoice. */
  isInForce: boolean;
}

export function checkPayers(
  { units }: Pricing,
  activeInvoices: readonly FeeInvoice[],
): CheckedInvoice[] {
  const byId = new Map(units.map((unit) => [unit.unitId, unit]));
  return activeInvoices.flatMap((invoice) => {
    const { unitId, period } = invoice;
    const unit = byId.get(unitId);
    if (!unit) return [];
    const { name: unitName, holders, joint = [], inUse } = unit;
    const chargedHolders = findChargedHolders(invoice, [...holders, ...joint]);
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
    // If the payer was deleted and nobody else is known for these days, the draft doesn't count as wrong.
    const isPayerUnknown =
      chargedHolders.length + parts.length + daysNotInUse.length === 0;
    const isWrong = !isPayerUnknown && subtractSpans(period, payerDays).length > 0;
    return { invoice, unitName, parts, isWrong, isInForce: daysNotInUse.length === 0 };
  });
}

/**
 * Returns the discount that the invoice's credit notes have granted, which a correction must keep. A note may instead
 * have reversed an overcharge, and the price tells which: for €340 with a note of €30, the discount is €30 if the price
 * is €340, and 0 if it is €310.
 * @returns undefined if the price explains the invoice in neither way
 * @throws the errors of `priceDays`
 */
export function findDiscount(
  { periodSpan, priceDays }: Pricing,
  invoice: FeeInvoice,
): number | undefined {
  const { unitId, period, total, credited = 0, goodwill = 0, rebate = 0 } = invoice;
  const price = priceDays(unitId, period);
  // For a part of a period, a difference of one minor unit is accepted, because earlier releases prorated an amount
  // that was already rounded.
  const tolerance = countDays(period) < countDays(periodSpan) ? 1 : 0;
  return [0, credited, goodwill].find(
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
 * Estimates the discount of an invoice whose price has changed since it was credited. A credit note for a mistake
 * counts as a reversed overcharge only up to the amount by which the invoice was too high at that time. The rest is a
 * discount.
 * @param pricings the possible prices according to the data that was known when the invoice was credited
 */
export function estimateDiscount(
  invoice: FeeInvoice,
  pricings: readonly Pricing[],
): number {
  const { unitId, period, total, credited = 0, goodwill = 0, rebate = 0 } = invoice;
  try {
    const overcharges = pricings.map(
      ({ priceDays }) => total + rebate - priceDays(unitId, period),
    );
    return Math.max(goodwill, credited - Math.max(0, ...overcharges));
  } catch (error) {
    // No price can be computed for that time, so only the notes that the manager did not mark as a mistake count as a
    // discount.
    if (isAppError(error)) return goodwill;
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
