/**
 * Determines each unit's share and area, and whether it is in use, on the days of one period. A change with an
 * effective date applies from that date. A change without a date normally skips the periods that had already ended or
 * been invoiced, so that fees which were already owed stay the same. This file does not access the database.
 */

import type { Change, History } from "#shared/value-history";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import { dayBefore, type Span, subtractSpans } from "./calendar.ts";
import { type Holder, listHolderDays } from "./holders.ts";
import { findChargedHolders, type InvoiceAddressee } from "./identity.ts";

export interface FeeChange<T> extends Change<T> {
  /**
   * The day on which a manager entered the change, in the building's time zone. It is an empty string for a change that
   * was entered before the building's first fee invoice. That sorts before every date, so such a change applies to all
   * periods.
   */
  enteredOn: string;
}

export interface FeeHistory<T> extends History<T> {
  changes: FeeChange<T>[];
}

export interface UnitHistory {
  inUse: FeeHistory<boolean>;
  share: FeeHistory<number | null>;
  listedShare: FeeHistory<number | null>;
  area: FeeHistory<number | null>;
}

/** A range of days during which no unit changes, with the units that are in use on these days. */
export interface PricingSegment {
  days: Span;
  units: BillableUnit[];
}

/**
 * Returns the day from which a change applies. An empty string means the whole period, and undefined means that the
 * change doesn't apply in this period.
 */
type StartDayResolver = (change: FeeChange<unknown>) => string | undefined;

function getValueOnDay<T>(
  { first, changes }: FeeHistory<T>,
  day: string,
  getStartDay: StartDayResolver,
): T {
  const lastChange = changes.findLast((change) => (getStartDay(change) ?? "9") <= day);
  return lastChange ? lastChange.value : first;
}

/**
 * Returns the first share or area that was ever entered. It is also used for earlier days that had no value, so that
 * these days can be charged.
 */
const findFirstValue = ({ changes }: FeeHistory<number | null>): number | null =>
  changes.find(({ value }) => value !== null)?.value ?? null;

/**
 * Splits a span at every day on which a unit is added or removed, or gets another share or area.
 * @param activeInvoices the period's invoices and drafts
 * @param isSplitByShares whether the units divide one amount, so that adding a unit changes what the others owe
 */
export function splitIntoSegments(
  span: Span,
  units: readonly BillableUnit[],
  activeInvoices: readonly FeeInvoice[],
  isSplitByShares: boolean,
): PricingSegment[] {
  const issuedInvoices = activeInvoices.filter(({ issuedAt }) => issuedAt);
  const [firstIssuedAt] = issuedInvoices
    .flatMap((invoice) => invoice.issuedAt?.toISOString() ?? [])
    .sort();
  const invoicesByUnit = Map.groupBy(issuedInvoices, ({ unitId }) => unitId);
  const getStartDay: StartDayResolver = ({ from, at, enteredOn }) =>
    from ??
    (enteredOn <= span.to && !(firstIssuedAt && firstIssuedAt < at) ? "" : undefined);
  function getInUseStartDay(
    unitId: string,
    change: FeeChange<unknown>,
  ): string | undefined {
    const { from, enteredOn, value: isAdded } = change;
    const invoicedStarts = (invoicesByUnit.get(unitId) ?? []).map(
      ({ period }) => period.from,
    );
    if (from !== null) return from;
    // An added unit counts from the day on which it was entered, or from its first invoiced day if that is earlier, so
    // that its invoices stay valid.
    if (isAdded && !isSplitByShares) return [enteredOn, ...invoicedStarts].sort()[0];
    if (isAdded && invoicedStarts.length > 0) return "";
    if (isSplitByShares || invoicedStarts.length > 0) return getStartDay(change);
    return enteredOn <= span.to ? "" : undefined;
  }
  const starts = new Set([span.from]);
  for (const { unitId, history } of units) {
    if (!history) continue;
    const { inUse, share, listedShare, area } = history;
    const changeDays = [
      ...inUse.changes.map((change) => getInUseStartDay(unitId, change)),
      ...[share, listedShare, area].flatMap(({ changes }) => changes.map(getStartDay)),
    ];
    for (const day of changeDays)
      if (day && day > span.from && day <= span.to) starts.add(day);
  }
  return [...starts].sort().map((from, index, sortedStarts) => {
    const nextStart = sortedStarts[index + 1];
    return {
      days: { from, to: nextStart ? dayBefore(nextStart) : span.to },
      units: units.flatMap((unit) => {
        if (!unit.history) return unit;
        const { inUse, share, listedShare, area } = unit.history;
        if (
          !getValueOnDay(inUse, from, (change) => getInUseStartDay(unit.unitId, change))
        )
          return [];
        const currentListedShare =
          getValueOnDay(listedShare, from, getStartDay) ?? findFirstValue(listedShare);
        return {
          ...unit,
          listedShare: currentListedShare,
          share:
            getValueOnDay(share, from, getStartDay) ??
            (currentListedShare === null ? findFirstValue(share) : null),
          area: getValueOnDay(area, from, getStartDay) ?? findFirstValue(area),
        };
      }),
    };
  });
}

/**
 * Returns the units whose invoices `splitIntoSegments` needs to price the given units, or undefined if it needs all.
 * Other units' invoices matter only for changes without a date. If such a change was entered during the period and
 * after its run was created, it applies only if no invoice had been issued yet. If it adds or removes a unit, that
 * unit's invoices decide.
 */
export function addPricingUnits(
  unitIds: readonly string[],
  units: readonly BillableUnit[],
  span: Span,
  runCreatedAt: Date,
): string[] | undefined {
  const createdAt = runCreatedAt.toISOString();
  const dependsOnFirstInvoice = ({ from, at, enteredOn }: FeeChange<unknown>): boolean =>
    from === null && enteredOn <= span.to && at > createdAt;
  const neededIds = new Set(unitIds);
  for (const { unitId, history } of units) {
    const histories: FeeHistory<unknown>[] = Object.values(history ?? {});
    if (histories.some(({ changes }) => changes.some(dependsOnFirstInvoice)))
      return undefined;
    if (history?.inUse.changes.some(({ from, enteredOn }) => from === null && enteredOn))
      neededIds.add(unitId);
  }
  return [...neededIds];
}

/**
 * Returns the units, each with the days of the period on which it is in use (`inUse`). Units without such days are
 * included too.
 */
export function withDaysInUse(
  units: readonly BillableUnit[],
  segments: readonly PricingSegment[],
  activeInvoices: readonly FeeInvoice[],
): BillableUnit[] {
  const segmentsByUnit = Map.groupBy(
    segments.flatMap(({ days, units }) => units.map(({ unitId }) => ({ unitId, days }))),
    ({ unitId }) => unitId,
  );
  const invoicesByUnit = Map.groupBy(activeInvoices, ({ unitId }) => unitId);
  return units.map((unit) => {
    const days = segmentsByUnit.get(unit.unitId)?.map((segment) => segment.days) ?? [];
    const [firstSpan, lastSpan] = [days[0], days.at(-1)];
    const inUse =
      firstSpan && lastSpan ? { from: firstSpan.from, to: lastSpan.to } : null;
    const deletedHolders = listDeletedHolders(
      unit,
      invoicesByUnit.get(unit.unitId) ?? [],
    );
    return { ...unit, inUse, holders: [...deletedHolders, ...unit.holders] };
  });
}

/**
 * Returns the payers who have an invoice for the unit, but have since been deleted from the unit's residents. Deleting
 * a person doesn't cancel their debt, so they remain the payer for invoiced days that nobody else pays for.
 */
function listDeletedHolders(
  { holders, joint: jointHolders = [], isRetired }: BillableUnit,
  unitInvoices: readonly FeeInvoice[],
): Holder[] {
  return unitInvoices.flatMap((invoice) => {
    const { number, payerId, accountId, buyer, period } = invoice;
    const unassignedDays = subtractSpans(
      period,
      listHolderDays(holders, period).map(({ days }) => days),
    );
    if (unassignedDays.length === 0 || (number === null && !isRetired)) return [];
    if (findChargedHolders(invoice, [...holders, ...jointHolders]).length > 0) return [];
    const payer = { payerId, name: buyer.name, address: null };
    return unassignedDays.map((days) => ({
      ...payer,
      ...days,
      accountIds: accountId ? [accountId] : [],
    }));
  });
}

/** Returns whether a unit exists on a day. A removed unit exists up to and including its last day. */
export const existsOnDay = (
  { isRetired, lastDay }: Pick<BillableUnit, "isRetired" | "lastDay">,
  day: string,
): boolean => !isRetired || (!!lastDay && day <= lastDay);

/** The data that a unit's charges depend on. */
export interface BillableUnit {
  unitId: string;
  name: string;
  staircase?: string;
  /** The unit's share of the building in basis points, if a manager has set one for fees. */
  share: number | null;
  /** The unit's share from the building's list of units. It can use any scale, such as thousandths. */
  listedShare: number | null;
  /** The area in hundredths of a square metre. */
  area: number | null;
  holders: readonly Holder[];
  /** The co-owners or co-tenants who are not charged, because one of `holders` pays. */
  joint?: readonly Holder[];
  /**
   * The unit's owners, in a plan that charges tenants. If an owner is known, days without a tenant count as a vacancy
   * and not as a missing payer.
   */
  owners?: readonly Holder[];
  isRetired?: boolean;
  /** The unit's first and last day, if a manager gave them when adding or removing the unit. */
  firstDay?: string | null;
  lastDay?: string | null;
  /** Removals of the unit that were mistakes, each with the times at which it was entered and undone. */
  undoneRemovals?: readonly { at: string; undoneAt: string }[];
  /** The changes to the unit over time. If it is absent, the unit has never changed. */
  history?: UnitHistory;
  /** The days of one period on which the unit is in use. null means no days, and an absent value means all days. */
  inUse?: Span | null;
}

export interface CreditNote {
  id: string;
  number: string;
  text: string;
  amount: number;
  isMistake: boolean;
}

/** A draft or an invoice of a run, with the fields that are needed to check it against the plan. */
export interface FeeInvoice extends InvoiceAddressee {
  _id: string;
  unitId: string;
  period: Span;
  number: string | null;
  total: number;
  credited?: number;
  confirmedNotes?: InvoiceDoc["confirmedNotes"] | undefined;
  /** The sum of the `notes` that are not marked as a mistake. */
  goodwill?: number;
  /** The credit notes of an invoice that is not replaced, except `confirmedNotes`. */
  notes?: readonly CreditNote[];
  rebate?: number;
  createdAt?: Date;
  /** When these days were first invoiced. For a replacement, this is when the replaced invoice was issued. */
  issuedAt?: Date | null;
}

/** The discount that the credit notes of a fee invoice have granted to its payer. */
export interface GrantedDiscount extends Pick<InvoiceDoc, "isDiscountConfirmed"> {
  granted: number;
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
