/**
 * What a unit was on the days of one period. A change with a day holds from that day. One without a day holds from the
 * first period that had neither ended nor been issued when it was made, so it never alters what was owed. Pure.
 */
import type { Change, History } from "#shared/dated";
import { dayBefore, type Span, without } from "./calendar.ts";
import { type Holder, within } from "./holders.ts";
import { type Addressed, findCharged } from "./identity.ts";

export interface FeeChange<T> extends Change<T> {
  /** The building's day on which it was entered. Empty before its first fee, when a change completes the set-up. */
  enteredOn: string;
}

export interface FeeHistory<T> extends History<T> {
  changes: FeeChange<T>[];
}

export interface UnitHistory {
  inUse: FeeHistory<boolean>;
  share: FeeHistory<number | null>;
  part: FeeHistory<number | null>;
  area: FeeHistory<number | null>;
}

/** Days on which no unit changes, with the units that are in use. */
export interface Stretch {
  days: Span;
  units: UnitFacts[];
}

/** The first day of a change in a period; undefined if it does not count there. */
type FirstDay = (change: FeeChange<unknown>) => string | undefined;

function valueOn<T>(
  { first, changes }: FeeHistory<T>,
  day: string,
  firstDay: FirstDay,
): T {
  const last = changes.findLast((change) => (firstDay(change) ?? "9") <= day);
  return last ? last.value : first;
}

/** A share or an area that was only missing holds for the earlier days too. */
const firstKnown = ({ changes }: FeeHistory<number | null>): number | null =>
  changes.find(({ value }) => value !== null)?.value ?? null;

/**
 * @param standing the period's invoices and drafts
 * @param isShared the units divide one amount, so that adding one changes what the others owe
 */
export function listStretches(
  span: Span,
  units: readonly UnitFacts[],
  standing: readonly Standing[],
  isShared: boolean,
): Stretch[] {
  const issued = standing.filter(({ issuedAt }) => issuedAt);
  const [issuedAt] = issued.flatMap((one) => one.issuedAt?.toISOString() ?? []).sort();
  const charged = Map.groupBy(issued, ({ unitId }) => unitId);
  const firstDay: FirstDay = ({ from, at, enteredOn }) =>
    from ?? (enteredOn <= span.to && !(issuedAt && issuedAt < at) ? "" : undefined);
  function findUseDay(unitId: string, change: FeeChange<unknown>): string | undefined {
    const { from, enteredOn, value: isAdded } = change;
    const days = (charged.get(unitId) ?? []).map(({ period }) => period.from);
    if (from !== null) return from;
    // Earlier releases charged a new unit for past periods too, and those invoices stand.
    if (isAdded && !isShared) return [enteredOn, ...days].sort()[0];
    if (isAdded && days.length > 0) return "";
    if (isShared || days.length > 0) return firstDay(change);
    return enteredOn <= span.to ? "" : undefined;
  }
  const starts = new Set([span.from]);
  for (const { unitId, history } of units) {
    if (!history) continue;
    const { inUse, share, part, area } = history;
    const days = [
      ...inUse.changes.map((change) => findUseDay(unitId, change)),
      ...[share, part, area].flatMap(({ changes }) => changes.map(firstDay)),
    ];
    for (const day of days) if (day && day > span.from && day <= span.to) starts.add(day);
  }
  return [...starts].sort().map((from, index, all) => {
    const next = all[index + 1];
    return {
      days: { from, to: next ? dayBefore(next) : span.to },
      units: units.flatMap((unit) => {
        if (!unit.history) return unit;
        const { inUse, share, part, area } = unit.history;
        if (!valueOn(inUse, from, (change) => findUseDay(unit.unitId, change))) return [];
        const own = valueOn(part, from, firstDay) ?? firstKnown(part);
        return {
          ...unit,
          part: own,
          share:
            valueOn(share, from, firstDay) ?? (own === null ? firstKnown(share) : null),
          area: valueOn(area, from, firstDay) ?? firstKnown(area),
        };
      }),
    };
  });
}

/** The units with the days of a period on which they are in use. Those with none are there too. */
export function withDaysInUse(
  units: readonly UnitFacts[],
  stretches: readonly Stretch[],
  standing: readonly Standing[],
): UnitFacts[] {
  const used = Map.groupBy(
    stretches.flatMap(({ days, units }) => units.map(({ unitId }) => ({ unitId, days }))),
    ({ unitId }) => unitId,
  );
  const charged = Map.groupBy(standing, ({ unitId }) => unitId);
  return units.map((unit) => {
    const days = used.get(unit.unitId)?.map((one) => one.days) ?? [];
    const [first, last] = [days[0], days.at(-1)];
    const inUse = first && last ? { from: first.from, to: last.to } : null;
    const deleted = listDeletedHolders(unit, charged.get(unit.unitId) ?? []);
    return { ...unit, inUse, holders: [...deleted, ...unit.holders] };
  });
}

/**
 * That somebody was deleted from the list does not say that they never owed anything. They keep the days of their
 * invoices that are nobody else's. Earlier releases deleted the people of a removed unit too.
 */
function listDeletedHolders(
  { holders, joint = [], isRetired }: UnitFacts,
  own: readonly Standing[],
): Holder[] {
  return own.flatMap((invoice) => {
    const { number, payerId, accountId, buyer, period } = invoice;
    const free = without(
      period,
      within(holders, period).map(({ days }) => days),
    );
    if (free.length === 0 || (number === null && !isRetired)) return [];
    if (findCharged(invoice, [...holders, ...joint]).length > 0) return [];
    const payer = { payerId, name: buyer.name, address: null };
    return free.map((days) => ({
      ...payer,
      ...days,
      accountIds: accountId ? [accountId] : [],
    }));
  });
}

/** A removed unit exists for the days up to its last. */
export const existsOn = (
  { isRetired, lastDay }: Pick<UnitFacts, "isRetired" | "lastDay">,
  day: string,
): boolean => !isRetired || (!!lastDay && day <= lastDay);

/** The unit without the changes that were entered after a time. */
export function rewind(unit: UnitFacts, time: Date): UnitFacts {
  if (!unit.history) return unit;
  const cut = <T>({ first, changes }: FeeHistory<T>): FeeHistory<T> => ({
    first,
    changes: changes.filter(({ at }) => at <= time.toISOString()),
  });
  const { inUse, share, part, area } = unit.history;
  const history = {
    inUse: cut(inUse),
    share: cut(share),
    part: cut(part),
    area: cut(area),
  };
  return { ...unit, history };
}

/** The data that a unit's charges depend on. */
export interface UnitFacts {
  unitId: string;
  name: string;
  /** The unit's share of the building in basis points, if a manager has set one for fees. */
  share: number | null;
  /** The unit's share from the list of residents, on the building's own scale. */
  part: number | null;
  /** Hundredths of a square metre. */
  area: number | null;
  holders: readonly Holder[];
  /** Who owns or rents it together with the holders. */
  joint?: readonly Holder[];
  /** In a plan for tenants. Where an owner is known, days without a tenant are nobody's to pay. */
  owners?: readonly Holder[];
  isRetired?: boolean;
  /** The days that a manager has named for its beginning and its removal. */
  firstDay?: string | null;
  lastDay?: string | null;
  /** From when to when a removal stood that was a mistake. */
  undoneRemovals?: readonly { at: string; undoneAt: string }[];
  /** Absent: it has always been as it is. */
  history?: UnitHistory;
  /** Its days in one period; null: none. Absent: all. */
  inUse?: Span | null;
}

export interface CreditNote {
  id: string;
  number: string;
  text: string;
  amount: number;
  isMistake: boolean;
}

/** A draft or an invoice of a run that is neither discarded nor fully credited. */
export interface Standing extends Addressed {
  _id: string;
  unitId: string;
  period: Span;
  number: string | null;
  total: number;
  credited?: number;
  /** The part of `credited` that was not for a mistake. */
  goodwill?: number;
  /** Its credit notes. Of a replaced invoice: the undecided ones. */
  notes?: readonly CreditNote[];
  /** When its last credit note was issued. */
  creditedAt?: Date | undefined;
  rebate?: number;
  createdAt?: Date;
  /** When its days were first issued, also if it replaces that invoice. */
  issuedAt?: Date | null;
}
