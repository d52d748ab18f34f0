/**
 * Carries two things over from a fee invoice that a correction has replaced to the new invoices: the payer's rebate (a
 * discount from credit notes), and the day on which the ledger recorded the fee. This file does not access the
 * database.
 */
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import { countDays, intersect, type Span, subtractSpans } from "./calendar.ts";
import { type Holder, listHolderDays } from "./holders.ts";
import { findChargedHolders } from "./identity.ts";
import type { Charge, Pricing } from "./plan.ts";
import type { BillableUnit, CreditNote, FeeInvoice } from "./unit-history.ts";

/** The discount that the credit notes of a fee invoice have granted to its payer. */
export interface GrantedDiscount
  extends Pick<InvoiceDoc, "mistake" | "isDiscountConfirmed"> {
  granted: number;
}

/**
 * Returns the discount that a wrong invoice passes on to the invoices that replace it. A credit note counts only with
 * the discount that a manager has confirmed.
 */
export function findGrantedDiscount(
  { unitId, accountId, number, rebate = 0, confirmedNotes }: FeeInvoice,
  replacedInvoices: readonly ReplacedInvoice[],
): GrantedDiscount {
  if (number === null) return { granted: 0 };
  // Release 1.3.0 did not store a discount on the replaced invoice. If no such invoice is found, the amount is taken
  // from this invoice's rebate.
  const hasPredecessor = replacedInvoices.some(
    (replaced) => replaced.unitId === unitId && replaced.accountId === accountId,
  );
  return {
    granted: (hasPredecessor ? 0 : rebate) + (confirmedNotes?.discount ?? 0),
    ...(confirmedNotes && { isDiscountConfirmed: true }),
  };
}

export interface ReplacedInvoice extends FeeInvoice, GrantedDiscount {
  /**
   * The days for which this is the unit's latest cancelled invoice. Days that a newer cancelled invoice also covers are
   * left out.
   */
  days: Span[];
  /** The credit notes that the invoice had before it was cancelled, except `confirmedNotes`. */
  ownNotes?: readonly CreditNote[];
}

/** Returns the days of an invoice that its payer does not owe, for example the days after a sale. */
function listRemovedDays(
  { holders, joint: jointHolders = [], inUse }: BillableUnit,
  invoice: FeeInvoice,
): Span[] {
  const payerDays = inUse
    ? listHolderDays(findChargedHolders(invoice, [...holders, ...jointHolders]), inUse)
    : [];
  return subtractSpans(
    invoice.period,
    payerDays.map(({ days }) => days),
  );
}

/**
 * Returns the price of the invoice's days that its payer does not owe.
 * @param price the price of all the invoice's days when it was credited. The credit note was based on that price, so it
 * is used even if the price has changed since.
 * @throws the errors of `priceDays`
 */
function priceRemovedDays(
  { priceDays }: Pricing,
  unit: BillableUnit,
  invoice: FeeInvoice,
  price: number,
): number {
  const { unitId, period } = invoice;
  const priceSpan = (days: Span): number =>
    priceDays(unitId, period) === price
      ? priceDays(unitId, days)
      : Math.ceil((price * countDays(days)) / countDays(period));
  return listRemovedDays(unit, invoice).reduce((sum, days) => sum + priceSpan(days), 0);
}

type RebateEntry = GrantedDiscount & { invoice: FeeInvoice };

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
    for (const invoice of replacedInvoices) this.add(invoice, invoice.granted, invoice);
    for (const invoice of activeInvoices) this.add(invoice, -(invoice.rebate ?? 0));
  }

  add(
    invoice: FeeInvoice,
    granted: number,
    { mistake, isDiscountConfirmed }: Partial<GrantedDiscount> = {},
  ): void {
    const { unitId } = invoice;
    if (granted !== 0 || mistake || invoice.confirmedNotes)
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

  /**
   * Returns whether a payer's invoice must be replaced to deduct the discounts that a manager has confirmed. Either a
   * discount is not deducted yet, or the invoice deducts a guess that the manager's answer has lowered.
   * @throws the errors of `priceDays`
   */
  needsOtherRebate({ unitId, rebate = 0 }: FeeInvoice, holder: Holder): boolean {
    const unit = this.#units.get(unitId);
    if (!unit) return false;
    const payerEntries = this.#findEntries(unit, holder);
    const confirmed = payerEntries.filter(
      ({ isDiscountConfirmed }) => isDiscountConfirmed,
    );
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
      this.add(payerEntries[0].invoice, -rebate);
      return rebate === amount ? [] : { ...charge, amount: amount - rebate, rebate };
    });
  }

  #sumRemaining(unit: BillableUnit, entries: readonly RebateEntry[]): number {
    let remaining = 0;
    for (const { invoice, granted, mistake } of entries) {
      remaining += granted;
      // If a credit note for days that the payer doesn't owe exceeds the price of these days, the payer keeps the
      // excess. For example, a note of €230 for days that cost €210 leaves a rebate of €20.
      if (mistake)
        remaining += Math.max(
          0,
          mistake.amount - priceRemovedDays(this.#pricing, unit, invoice, mistake.price),
        );
    }
    return remaining;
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
