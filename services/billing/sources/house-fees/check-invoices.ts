/**
 * Compares fee invoices with the current records of who paid for each unit on which days, and at what price. This file
 * does not access the database.
 */
import { type Span, subtractSpans } from "./calendar.ts";
import { getRoundingTolerance } from "./earlier-invoices.ts";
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
  /** The invoice's days that its payer doesn't owe. */
  removedDays: Span[];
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
    const removedDays = subtractSpans(period, payerDays);
    const isWrong = !isPayerUnknown && removedDays.length > 0;
    return {
      invoice,
      unitName,
      parts,
      removedDays,
      isWrong,
      isInForce: daysNotInUse.length === 0,
    };
  });
}

/**
 * Returns whether the invoice's amount differs from the price of its days, however its unconfirmed credit notes were
 * meant. For example, an invoice of €340 with a credit note of €30 fits a price of €340, with a discount, and a price
 * of €310, without one.
 * @throws the errors of `priceDays`
 */
export function isMispriced(
  { periodSpan, priceDays }: Pricing,
  invoice: FeeInvoice,
): boolean {
  const { unitId, period, total, credited = 0, goodwill = 0, rebate = 0 } = invoice;
  const price = priceDays(unitId, period);
  const tolerance = getRoundingTolerance(invoice, periodSpan);
  const confirmed = invoice.confirmedNotes ?? NO_CONFIRMED_NOTES;
  const charged = total - credited + rebate + confirmed.discount;
  return [0, credited - confirmed.amount, goodwill].every(
    (discount) => Math.abs(charged + discount - price) > tolerance,
  );
}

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
