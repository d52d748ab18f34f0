/** Who owns or rents a unit, and for which dates. Fees are prorated by day for someone who moves within a period. Pure. */
import type { ResultOf } from "#shared/contract";
import { common, dayAfter, dayBefore, localDay, type Span } from "./calendar.ts";

/** `from` and `to` are null if no start or end date is known. */
export interface Holder {
  /** null: somebody without an account. */
  payerId: string | null;
  /** The login that they have deleted. Their fees stay on its payer account. */
  formerPayerId?: string;
  /** The entry of the contact list, or of the fee unit. A corrected name leaves it as it is. */
  recordId?: string;
  /** Their payer accounts. Somebody without a login is charged on the first. */
  accountIds?: string[];
  /** Their other names, by which invoices and accounts without a record may know them. */
  knownAs?: string[];
  /** null: use the account's display name. */
  name: string | null;
  /** null: use the unit's address. */
  address: string | null;
  from: string | null;
  to: string | null;
}

/** An occupant as returned by the residency service. */
export type Occupant = ResultOf<"residency.occupancy">["people"][number];

type Relation = Occupant["relation"];

/** Somebody's first fee for a unit. */
export interface FirstFee {
  from: string;
  /** When it was written. */
  at: string;
}

/** The earlier of the planned last day and the day on which the residency was ended. */
function lastDay({ to, until }: Occupant, timeZone: string): string | null {
  const ended = until === null ? null : localDay(until, timeZone);
  return to !== null && (ended === null || to < ended) ? to : ended;
}

/** A deleted login changes nothing about who pays. */
const hasJoined = ({ userId, formerUserId }: Occupant): boolean =>
  userId !== null || formerUserId !== undefined;

export const toPayer = ({ userId, formerUserId, recordId, knownAs, name }: Occupant) => ({
  payerId: userId,
  ...(recordId && { recordId }),
  ...(knownAs && { knownAs }),
  ...(formerUserId && { formerPayerId: formerUserId }),
  name,
  address: null,
});

/**
 * Somebody who has joined with a code, and of whom no first day is known, is taken for the household that the list had
 * then, unless that has a last day, or begins after theirs.
 */
const standsIn = (joined: Occupant, listed: Occupant): boolean =>
  hasJoined(joined) &&
  !joined.isListed &&
  joined.from === null &&
  !hasJoined(listed) &&
  listed.to === null &&
  listed.since <= joined.since &&
  [joined.since, joined.to].every((day) => day === null || (listed.from ?? "") < day);

interface Stay {
  one: Occupant;
  to: string | null;
  began: string;
}

/** @param isAnyDebt a cancelled fee or an opening balance counts too */
type FindFirstFee = (one: Occupant, isAnyDebt?: boolean) => FirstFee | undefined;

const compareFees = (a: FirstFee, b: FirstFee): number =>
  a.from.localeCompare(b.from) || a.at.localeCompare(b.at);

/** Nobody who was there together with the person who was charged first takes their days, whatever first day they get. */
function preferCharged(inOrder: readonly Stay[], findFirstFee: FindFirstFee): Stay[] {
  const fees = inOrder.map(({ one }) => findFirstFee(one));
  const isBeside = ({ one, to }: Stay, { from, at }: FirstFee): boolean =>
    // A seller who is recorded late had left before they were entered.
    to === null || (to >= from && !(one.since > at && to < one.since.slice(0, 10)));
  const behind = new Map<Stay | undefined, Stay[]>();
  return inOrder.flatMap((stay, at) => {
    // A seller stays the first, even if a wrong last day has cancelled all their fees.
    const own = findFirstFee(stay.one, stay.to !== null);
    const charged = inOrder.find((_, later) => {
      const fee = fees[later];
      if (later <= at || !fee || !isBeside(stay, fee)) return false;
      // The first fee of somebody who has left and returned belongs to their first stay.
      const isReturn = fees
        .slice(0, at)
        .some((one) => one && compareFees(one, fee) === 0);
      return !own || (compareFees(fee, own) < 0 && !isReturn);
    });
    const group = [stay, ...(behind.get(stay) ?? [])];
    if (!charged) return group;
    behind.set(charged, [...(behind.get(charged) ?? []), ...group]);
    const { from } = charged.one;
    if (from === null) return [];
    return {
      ...stay,
      to: stay.to !== null && stay.to < from ? stay.to : dayBefore(from),
    };
  });
}

/**
 * Determines who pays for which days. Of joint owners, one is charged: whoever was charged first, or else the first. The first holder is assumed to predate
 * this system, unless a start date is known. Owners follow each other without a gap, since a unit always has an owner; a
 * tenant pays from their own start date.
 */
export function holdersOf(
  people: readonly Occupant[],
  payer: Relation,
  timeZone: string,
  findFirstFee: FindFirstFee = () => undefined,
): Holder[] {
  const all = people.filter(({ relation }) => relation === payer);
  const inOrder = all
    .filter((one) => !all.some((other) => standsIn(other, one)))
    .map((one) => {
      const to = lastDay(one, timeZone);
      // Time zones are slow, and a single person needs no place in the order.
      const added = one.from ?? (all.length > 1 ? localDay(one.since, timeZone) : "");
      // A move-out that is recorded late may lie before the day on which the person was added.
      return { one, to, began: to !== null && to < added ? to : added };
    })
    .toSorted(
      (a, b) => a.began.localeCompare(b.began) || a.one.since.localeCompare(b.one.since),
    );
  const holders: Holder[] = [];
  for (const { one, to, began } of preferCharged(inOrder, findFirstFee)) {
    const last = holders.at(-1);
    // The previous holder has no end date, so they keep paying.
    if (last?.to === null) continue;
    const next = last?.to ? dayAfter(last.to) : null;
    const from = next === null ? one.from : firstDay(began, next, payer);
    if (to !== null && [from, one.from].some((day) => day !== null && to < day)) continue;
    holders.push({ ...toPayer(one), from, to });
  }
  return holders;
}

/** Joint owners or tenants who are not charged, because another one is. */
export const jointWith = (
  holders: readonly Holder[],
  people: readonly Occupant[],
  payer: Relation,
  timeZone: string,
): Holder[] =>
  people
    .filter(
      ({ relation, userId, recordId, name }) =>
        relation === payer &&
        !holders.some(
          (one) =>
            one.payerId === userId && one.recordId === recordId && one.name === name,
        ),
    )
    .map((one) => ({ ...toPayer(one), from: one.from, to: lastDay(one, timeZone) }));

/** An owner follows without a gap; a tenant pays from their own first day. */
const firstDay = (began: string, next: string, payer: Relation): string =>
  payer === "owner" || began < next ? next : began;

/** Each holder's days within a span. Holders with none are omitted. */
export const within = (
  holders: readonly Holder[],
  span: Span,
): { holder: Holder; days: Span }[] =>
  holders.flatMap((holder) => {
    const days = common(span, {
      from: holder.from ?? span.from,
      to: holder.to ?? span.to,
    });
    return days ? [{ holder, days }] : [];
  });

/** Finds days that would be charged twice. @returns the first day that two holders share, or undefined */
export function overlap(holders: readonly Holder[]): string | undefined {
  const sorted = holders.toSorted((a, b) => (a.from ?? "").localeCompare(b.from ?? ""));
  const clash = sorted.findIndex((one, index) => {
    const next = sorted[index + 1];
    return (
      next !== undefined && (one.to === null || next.from === null || one.to >= next.from)
    );
  });
  return clash < 0
    ? undefined
    : (sorted[clash + 1]?.from ?? dayBefore(sorted[clash]?.to ?? "9999-12-31"));
}
