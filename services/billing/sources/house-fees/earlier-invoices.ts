/**
 * Reads what earlier releases have left on fee invoices, and what can't be converted because only a manager knows what
 * was meant. This file does not access the database.
 */
import { ALL_TIME, countDays, type Span, subtractSpans } from "./calendar.ts";
import { type Holder, listHolderDays } from "./holders.ts";
import { findChargedHolders, type InvoiceAddressee } from "./identity.ts";
import type { Pricing } from "./plan.ts";
import type {
  BillableUnit,
  FeeInvoice,
  GrantedDiscount,
  ReplacedInvoice,
} from "./unit-history.ts";

/** What an earlier release has stored on a replaced invoice whose discount it has guessed. */
interface Guess {
  /**
   * Set if the credit notes were taken as a refund for days that the payer doesn't owe. `amount` is that refund, and
   * `price` is what all days of the invoice cost at that time.
   */
  mistake?: { amount: number; price: number };
  /** The credit notes for which no manager had said whether they are a discount. */
  undecidedNoteIds?: string[];
}

/** The fields of a `Guess`, as a projection or for `$unset`. */
export const GUESS_FIELDS = { mistake: 1, undecidedNoteIds: 1 } as const;

/**
 * Returns by how many minor units an invoice may differ from its price. Earlier releases rounded the period's amount
 * before they prorated it, so an invoice for a part of the period may be off by one.
 */
export const getRoundingTolerance = ({ period }: FeeInvoice, periodSpan: Span): number =>
  countDays(period) < countDays(periodSpan) ? 1 : 0;

/**
 * Returns the invoice's rebate if no replaced invoice has granted it. Release 1.3.0 stored a discount only as the rebate
 * of the replacement.
 */
export const findUnrecordedDiscount = (
  { unitId, accountId, rebate = 0 }: FeeInvoice,
  replacedInvoices: readonly ReplacedInvoice[],
): number =>
  replacedInvoices.some(
    (replaced) => replaced.unitId === unitId && replaced.accountId === accountId,
  )
    ? 0
    : rebate;

export const hasGuessedRefund = ({ mistake }: GrantedDiscount & Guess): boolean =>
  mistake !== undefined;

/**
 * Returns by how much a guessed refund exceeds the price of the days that the payer doesn't owe. The payer keeps that
 * excess. For example, a note of €230 for days that cost €210 leaves a rebate of €20.
 * @throws the errors of `priceDays`
 */
export function priceExcessRefund(
  { priceDays }: Pricing,
  { holders, joint: jointHolders = [], inUse }: BillableUnit,
  invoice: FeeInvoice,
  { mistake }: GrantedDiscount & Guess,
): number {
  if (!mistake) return 0;
  const { unitId, period } = invoice;
  const payers = findChargedHolders(invoice, [...holders, ...jointHolders]);
  const payerDays = inUse ? listHolderDays(payers, inUse).map(({ days }) => days) : [];
  // The credit note was based on the price of its time, so that price is used even if it has changed since.
  const priceSpan = (days: Span): number =>
    priceDays(unitId, period) === mistake.price
      ? priceDays(unitId, days)
      : Math.ceil((mistake.price * countDays(days)) / countDays(period));
  const removedDays = subtractSpans(period, payerDays);
  return Math.max(
    0,
    removedDays.reduce((rest, days) => rest - priceSpan(days), mistake.amount),
  );
}

/**
 * Returns those of a payer's replaced invoices whose discount rests on a guess, or none if every credit note has an
 * answer. In earlier releases, an answer could also cover the notes that its invoice had inherited, and was stored
 * only as a difference to the guess. So if any guess is replaced, that answer must be given again.
 * @param invoices the payer's replaced invoices, oldest first
 */
export function listGuessedInvoices(
  invoices: readonly (ReplacedInvoice & Guess)[],
): ReplacedInvoice[] {
  const inheritedIds = invoices.map(
    ({ isDiscountConfirmed, rebate }, index) =>
      (isDiscountConfirmed && rebate && invoices[index - 1]?.undecidedNoteIds) || [],
  );
  const answeredIds = inheritedIds.flat();
  const hasGuess = invoices.some(
    ({ isDiscountConfirmed, ownNotes = [] }) =>
      !isDiscountConfirmed && ownNotes.some(({ id }) => !answeredIds.includes(id)),
  );
  return invoices.filter(
    ({ isDiscountConfirmed }, index) =>
      hasGuess && (!isDiscountConfirmed || inheritedIds[index]?.[0]),
  );
}

/**
 * Returns a replaced invoice with the discount of its `confirmedNotes` in place of the guess. The payer's first replaced
 * invoice has no predecessor, so it also passes on its own rebate.
 * @param payerInvoices the payer's replaced invoices, oldest first
 */
export function dropGuess(
  { mistake: _, ...invoice }: ReplacedInvoice & Guess,
  payerInvoices: readonly ReplacedInvoice[],
): ReplacedInvoice {
  const { _id, rebate = 0, confirmedNotes } = invoice;
  const unrecordedDiscount = _id === payerInvoices[0]?._id ? rebate : 0;
  const granted = unrecordedDiscount + (confirmedNotes?.discount ?? 0);
  return { ...invoice, granted, isDiscountConfirmed: true };
}

/** The fields of a `PastDebt` that tell who paid a unit's fees on which days. */
interface PastFee extends InvoiceAddressee {
  accountId: string;
  days: Span;
  payer?: string | undefined;
  nextChargeAt?: string | undefined;
}

/**
 * Reconstructs the payers of a removed unit from its invoices, because a removed unit has no residents in data of
 * releases up to 1.2.0. The last invoiced owner is assumed to pay until the unit's removal. The last invoiced tenant is
 * assumed to do so only if no later period was invoiced before the removal.
 */
export function listHoldersFromInvoices(
  { holders, joint: jointHolders = [] }: Pick<BillableUnit, "holders" | "joint">,
  fees: readonly PastFee[],
  removedAt: string,
): Holder[] {
  const payerPeriods: { fee: PastFee; days: Span }[] = [];
  for (const fee of fees) {
    const lastPeriod = payerPeriods.at(-1);
    if (lastPeriod?.fee.accountId !== fee.accountId)
      payerPeriods.push({ fee, days: { ...fee.days } });
    else if (fee.days.to > lastPeriod.days.to)
      Object.assign(lastPeriod, { fee, days: { ...lastPeriod.days, to: fee.days.to } });
  }
  const assignedDays = holders.map(({ from, to }) => ({
    from: from ?? ALL_TIME.from,
    to: to ?? ALL_TIME.to,
  }));
  return payerPeriods.flatMap(({ fee, days }, index) => {
    const { payerId, accountId, buyer, payer, nextChargeAt = removedAt } = fee;
    if (findChargedHolders(fee, [...holders, ...jointHolders]).length > 0) return [];
    const isOpenEnded =
      index === payerPeriods.length - 1 &&
      (payer === "owner" || nextChargeAt >= removedAt);
    const unassignedDays = subtractSpans(
      isOpenEnded ? { ...days, to: ALL_TIME.to } : days,
      assignedDays,
    );
    assignedDays.push(...unassignedDays);
    return unassignedDays.map(({ from, to }) => ({
      payerId,
      name: buyer.name,
      address: null,
      accountIds: [accountId],
      from,
      to: to === ALL_TIME.to ? null : to,
    }));
  });
}
