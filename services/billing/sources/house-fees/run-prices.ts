/**
 * Determines the prices with which a fee run's invoices are compared: the plan's current ones, or the former ones from
 * which an invoice was computed. This file does not access the database.
 */
import { hasPriceChanged, isMispriced } from "./check-invoices.ts";
import { type PlanDoc, type Pricing, pricePeriod } from "./plan.ts";
import type { RunDoc } from "./repository.ts";
import type { BillableUnit, FeeHistory, FeeInvoice } from "./unit-history.ts";

export interface RunPrices {
  current: Pricing;
  /** Returns whether anything has happened that calls for comparing the invoice's total with its price. */
  mayBeRepriced(invoice: FeeInvoice): boolean;
  /**
   * Returns the prices from which the invoice's total was computed. It tries the plan's current amount first, and then
   * its former amounts. If none matches, it returns the prices of the run's last correction, or else the current ones.
   * @throws the errors of `priceDays`
   */
  findMatching(invoice: FeeInvoice): Pricing;
  /**
   * Returns whether the invoice fits none of the prices unless its unconfirmed credit notes are counted.
   * @throws the errors of `priceDays`
   */
  hasChanged(invoice: FeeInvoice): boolean;
}

/**
 * Returns when a manager last entered a change to a unit, such as a new area, that takes effect in or before this
 * period. An invoice that was issued before then may have the wrong price. Changes without an effective date (`from`)
 * are ignored, and the result is 0 if there is no change.
 */
const findLastUnitChangeTime = ({ units, periodSpan }: Pricing): number =>
  units
    .flatMap(({ history }) => Object.values(history ?? {}) as FeeHistory<unknown>[])
    .flatMap(({ changes }) => changes.filter(({ from }) => from && from <= periodSpan.to))
    .reduce((latestTime, { at }) => Math.max(latestTime, Date.parse(at)), 0);

/**
 * Returns whether the invoice was created while one of the building's units was removed by mistake. The remaining units
 * may then have shared the removed unit's fee, so the invoice's price must be checked.
 */
const wasCreatedWhileUnitRemoved = (
  { createdAt }: FeeInvoice,
  undoneRemovals: NonNullable<BillableUnit["undoneRemovals"]>,
): boolean =>
  undoneRemovals.some(
    ({ at, undoneAt }) =>
      createdAt && new Date(at) <= createdAt && createdAt <= new Date(undoneAt),
  );

/**
 * Returns the fee plan's former amounts on which this period's invoices may be based, the latest first. If a manager
 * has corrected all of these invoices to `run.amount`, older amounts are left out, because no invoice uses them any
 * more.
 */
function listUsableFormerAmounts(
  { amount, formerAmounts = [] }: PlanDoc,
  run: RunDoc,
): number[] {
  if (run.amount === undefined) return formerAmounts;
  return formerAmounts.slice(
    0,
    Math.max(0, [amount, ...formerAmounts].indexOf(run.amount)),
  );
}

/** @param isRunRequested whether a manager has selected this run, so that only the plan's current amount counts */
export function priceRun(
  {
    run,
    plan,
    activeInvoices,
  }: { run: RunDoc; plan: PlanDoc; activeInvoices: readonly FeeInvoice[] },
  units: readonly BillableUnit[],
  isRunRequested: boolean,
): RunPrices {
  const buildPricing = (amount: number): Pricing =>
    pricePeriod({ ...plan, amount }, run.period, units, activeInvoices);
  const current = buildPricing(plan.amount);
  const former = isRunRequested
    ? []
    : listUsableFormerAmounts(plan, run).map(buildPricing);
  const all = [current, ...former];
  const fallback = (run.amount !== undefined && former.at(-1)) || current;
  const lastChangeTime = findLastUnitChangeTime(current);
  const undoneRemovals = units.flatMap((unit) => unit.undoneRemovals ?? []);
  return {
    current,
    mayBeRepriced: (invoice) =>
      !!invoice.issuedAt &&
      (isRunRequested ||
        !!invoice.confirmedNotes ||
        invoice.issuedAt.getTime() <= lastChangeTime ||
        wasCreatedWhileUnitRemoved(invoice, undoneRemovals)),
    findMatching: (invoice) =>
      former.length === 0
        ? current
        : (all.find((pricing) => !isMispriced(pricing, invoice)) ?? fallback),
    hasChanged: (invoice) => all.every((pricing) => hasPriceChanged(pricing, invoice)),
  };
}
