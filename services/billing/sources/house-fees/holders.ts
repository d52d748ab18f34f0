/**
 * Determines who pays a unit's fees on which days. A person who moves within a period pays only for their own days.
 * This file does not access the database.
 */
import type { ResultOf } from "#shared/contract";
import { dayAfter, dayBefore, intersect, type Span, timestampToDay } from "./calendar.ts";

/** A person who pays a unit's fees from `from` to `to`. These dates are null if no first or last day is known. */
export interface Holder {
  /** The id of the person's user account, or null if they have none. */
  payerId: string | null;
  /**
   * The id of the person's deleted user account. New fees are still charged to the payer account that was opened under
   * this id.
   */
  formerPayerId?: string;
  /**
   * The id of the person's entry on the contact list or in the unit's list of payers. It stays the same when their name
   * is corrected.
   */
  recordId?: string;
  /** The ids of the person's payer accounts. A person without a user account is charged on the first of them. */
  accountIds?: string[];
  /** The person's other names. They are used to match invoices and payer accounts that have no `recordId`. */
  knownAs?: string[];
  /** If it is null, the display name of the user account is used. */
  name: string | null;
  /** If it is null, the unit's address is used. */
  address: string | null;
  from: string | null;
  to: string | null;
}

/** An occupant as returned by the residency service. */
export type Occupant = ResultOf<"residency.occupancy">["people"][number];

type Relation = Occupant["relation"];

/** The first fee that a person was charged for a unit. */
export interface FirstFee {
  from: string;
  /** When the fee's invoice was created, as an ISO timestamp. */
  recordedAt: string;
}

/**
 * Returns the earlier of the planned last day and the day on which the residency was ended, or null if there is
 * neither.
 */
function getLastDay({ to, until }: Occupant, timeZone: string): string | null {
  const endDay = until === null ? null : timestampToDay(until, timeZone);
  return to !== null && (endDay === null || to < endDay) ? to : endDay;
}

/**
 * Returns whether the person has or had a user account. A deleted account counts, because deleting it doesn't change
 * who pays.
 */
const hasOrHadLogin = ({ userId, formerUserId }: Occupant): boolean =>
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
 * Returns whether a user who has joined a unit with an invitation code is charged instead of a person on the building's
 * contact list. For example, if Ann Oak joins a unit whose listed owner is "A. Oak", both are assumed to be the same
 * household. If the user has a first day or the listed person has a last day, the unit was probably sold, so the result
 * is false.
 */
const replacesListedPerson = (joinedUser: Occupant, listedPerson: Occupant): boolean =>
  hasOrHadLogin(joinedUser) &&
  !joinedUser.isListed &&
  joinedUser.from === null &&
  !hasOrHadLogin(listedPerson) &&
  listedPerson.to === null &&
  listedPerson.since <= joinedUser.since &&
  [joinedUser.since, joinedUser.to].every(
    (day) => day === null || (listedPerson.from ?? "") < day,
  );

interface OccupancyPeriod {
  occupant: Occupant;
  to: string | null;
  startDay: string;
}

/**
 * Returns the first fee that an occupant was charged.
 * @param includeAllDebts whether cancelled fees, imported charges and opening balances count too
 */
type FindFirstFee = (
  occupant: Occupant,
  includeAllDebts?: boolean,
) => FirstFee | undefined;

const compareFees = (a: FirstFee, b: FirstFee): number =>
  a.from.localeCompare(b.from) || a.recordedAt.localeCompare(b.recordedAt);

/**
 * Reorders people whose time in a unit overlaps, so that the person who was charged first keeps paying. For example, if
 * Ann has been charged and her co-owner Bert is later entered with an earlier first day, Bert pays only for the days
 * before Ann's first day.
 */
function prioritizeChargedPayers(
  sortedOccupancies: readonly OccupancyPeriod[],
  findFirstFee: FindFirstFee,
): OccupancyPeriod[] {
  const fees = sortedOccupancies.map(({ occupant }) => findFirstFee(occupant));
  const overlapsFee = (
    { occupant, to }: OccupancyPeriod,
    { from, recordedAt }: FirstFee,
  ): boolean =>
    // `since` is when the person was added to the records. Somebody who was added after the fee was invoiced, and who
    // had already left by then, is a previous owner. So they don't count as overlapping.
    to === null ||
    (to >= from && !(occupant.since > recordedAt && to < occupant.since.slice(0, 10)));
  const displacedOccupancies = new Map<OccupancyPeriod | undefined, OccupancyPeriod[]>();
  return sortedOccupancies.flatMap((occupancy, index) => {
    // For a person who has left (`to` is set), cancelled fees count as having been charged. A seller thus stays ahead
    // of the buyer even if a wrong last day has cancelled all the seller's fees.
    const ownFee = findFirstFee(occupancy.occupant, occupancy.to !== null);
    const chargedOccupancy = sortedOccupancies.find((_, laterIndex) => {
      const fee = fees[laterIndex];
      if (laterIndex <= index || !fee || !overlapsFee(occupancy, fee)) return false;
      // A person who has left and returned appears twice in the list, both times with the same first fee. Only their
      // first entry may get priority because of that fee.
      const hasReturned = fees
        .slice(0, index)
        .some((earlierFee) => earlierFee && compareFees(earlierFee, fee) === 0);
      return !ownFee || (compareFees(fee, ownFee) < 0 && !hasReturned);
    });
    const group = [occupancy, ...(displacedOccupancies.get(occupancy) ?? [])];
    if (!chargedOccupancy) return group;
    displacedOccupancies.set(chargedOccupancy, [
      ...(displacedOccupancies.get(chargedOccupancy) ?? []),
      ...group,
    ]);
    const { from } = chargedOccupancy.occupant;
    if (from === null) return [];
    return {
      ...occupancy,
      to: occupancy.to !== null && occupancy.to < from ? occupancy.to : dayBefore(from),
    };
  });
}

/**
 * Determines who pays for which days.
 * - Of joint owners, only one is charged: the one who was charged first, or else the one who came first.
 * - The first holder pays for all earlier days too, unless their first day is known.
 * - An owner pays from the day after the previous owner's last day, because a unit always has an owner.
 * - A tenant pays only from their own first day.
 */
export function computeHolders(
  people: readonly Occupant[],
  payer: Relation,
  timeZone: string,
  findFirstFee: FindFirstFee = () => undefined,
): Holder[] {
  const occupants = people.filter(({ relation }) => relation === payer);
  const sortedOccupancies = occupants
    .filter(
      (occupant) =>
        !occupants.some((otherOccupant) => replacesListedPerson(otherOccupant, occupant)),
    )
    .map((occupant) => {
      const to = getLastDay(occupant, timeZone);
      // The start day is needed only for sorting. It is skipped for a single person, because converting time zones is
      // slow.
      const startDay =
        occupant.from ??
        (occupants.length > 1 ? timestampToDay(occupant.since, timeZone) : "");
      // If a move-out was recorded late, the last day can be before the day on which the person was added. The last day
      // then serves as the start day.
      return { occupant, to, startDay: to !== null && to < startDay ? to : startDay };
    })
    .toSorted(
      (a, b) =>
        a.startDay.localeCompare(b.startDay) ||
        a.occupant.since.localeCompare(b.occupant.since),
    );
  const holders: Holder[] = [];
  for (const { occupant, to, startDay } of prioritizeChargedPayers(
    sortedOccupancies,
    findFirstFee,
  )) {
    const previousHolder = holders.at(-1);
    // The previous holder has no last day and keeps paying, so this person is not charged.
    if (previousHolder?.to === null) continue;
    const firstUnassignedDay = previousHolder?.to ? dayAfter(previousHolder.to) : null;
    const from =
      firstUnassignedDay === null
        ? occupant.from
        : getFirstChargedDay(startDay, firstUnassignedDay, payer);
    if (to !== null && [from, occupant.from].some((day) => day !== null && to < day))
      continue;
    holders.push({ ...toPayer(occupant), from, to });
  }
  return holders;
}

/** Returns the joint owners or tenants who are not charged, because another person pays for the unit. */
export const listJointHolders = (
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
          (holder) =>
            holder.payerId === userId &&
            holder.recordId === recordId &&
            holder.name === name,
        ),
    )
    .map((occupant) => ({
      ...toPayer(occupant),
      from: occupant.from,
      to: getLastDay(occupant, timeZone),
    }));

/**
 * Returns the first day for which a successor pays. An owner pays from the day after the previous holder's last day. A
 * tenant pays from their own start day, if that is later.
 */
const getFirstChargedDay = (
  startDay: string,
  firstUnassignedDay: string,
  payer: Relation,
): string =>
  payer === "owner" || startDay < firstUnassignedDay ? firstUnassignedDay : startDay;

/** Returns each holder's days within a span. Holders without such days are left out. */
export const listHolderDays = (
  holders: readonly Holder[],
  span: Span,
): { holder: Holder; days: Span }[] =>
  holders.flatMap((holder) => {
    const days = intersect(span, {
      from: holder.from ?? span.from,
      to: holder.to ?? span.to,
    });
    return days ? [{ holder, days }] : [];
  });

/** Returns a day for which two holders would both be charged, or undefined if there is none. */
export function findOverlapDay(holders: readonly Holder[]): string | undefined {
  const sortedHolders = holders.toSorted((a, b) =>
    (a.from ?? "").localeCompare(b.from ?? ""),
  );
  const overlapIndex = sortedHolders.findIndex((holder, index) => {
    const nextHolder = sortedHolders[index + 1];
    return (
      nextHolder !== undefined &&
      (holder.to === null || nextHolder.from === null || holder.to >= nextHolder.from)
    );
  });
  return overlapIndex < 0
    ? undefined
    : (sortedHolders[overlapIndex + 1]?.from ??
        dayBefore(sortedHolders[overlapIndex]?.to ?? "9999-12-31"));
}
