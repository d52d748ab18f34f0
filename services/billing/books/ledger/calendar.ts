/** Decides on which day a ledger entry is booked. The functions are pure. */
import { addDays, toLocalDay } from "#shared/days";

export interface Calendar {
  timeZone: string;
  /**
   * The last day of the building's closed periods, or null if no period is closed. Nothing can be booked on or before
   * this day.
   */
  closedUntil: string | null;
}

export interface PostingDays {
  /** The day on which the entry is booked, in the building's time zone. */
  day: string;
  /**
   * The day on which the money really moved. It is set only if that day was already closed, so that the entry was
   * booked on a later day.
   */
  movedOn?: string;
}

export { toLocalDay };

export const dayAfter = (day: string): string => addDays(day, 1);

/**
 * Returns the day on which an entry is booked: the day on which the money moved, or the first open day if that day is
 * closed.
 */
export function choosePostingDays(
  movedAt: string | Date,
  { timeZone, closedUntil }: Calendar,
): PostingDays {
  const day = typeof movedAt === "string" ? movedAt : toLocalDay(movedAt, timeZone);
  return closedUntil !== null && day <= closedUntil
    ? { day: dayAfter(closedUntil), movedOn: day }
    : { day };
}
