/** Calculates local times: the end of quiet hours and the next digest, also on days of 23 and 25 hours. */
import { DateTime } from "luxon";
import { QuietHoursError } from "../errors.ts";

/**
 * Local times `HH:MM` in the person's time zone. If `from` is later than `to`, they continue after midnight. Equal:
 * never.
 */
export interface QuietHours {
  from: string;
  to: string;
}

const DAY_MIN = 24 * 60;
/** Clock changes happen at multiples of 15 minutes. */
const STEP_MIN = 15;

const minutesOf = (time: string): number => {
  const [hour = 0, minute = 0] = time.split(":").map(Number);
  return hour * 60 + minute;
};

const wallMinutes = (at: DateTime): number => at.hour * 60 + at.minute;

function isQuiet(minute: number, { from, to }: QuietHours): boolean {
  const [start, end] = [minutesOf(from), minutesOf(to)];
  return start <= end ? minute >= start && minute < end : minute >= start || minute < end;
}

/** Returns `now`, or the end of the quiet hours if they are in progress. */
export function afterQuietHours(now: Date, quiet: QuietHours | null, zone: string): Date {
  if (!quiet) return now;
  let at = DateTime.fromJSDate(now, { zone });
  if (!isQuiet(wallMinutes(at), quiet)) return now;
  at = at.startOf("minute");
  // Uses small steps, so that skipped and repeated hours are handled correctly.
  for (let walked = 0; walked <= 2 * DAY_MIN; ) {
    const left = (minutesOf(quiet.to) - wallMinutes(at) + DAY_MIN) % DAY_MIN;
    const step = Math.min(left || STEP_MIN, STEP_MIN - (at.minute % STEP_MIN));
    at = at.plus({ minutes: step });
    walked += step;
    if (!isQuiet(wallMinutes(at), quiet)) return at.toJSDate();
  }
  return now;
}

/** Quiet hours may have begun, or been set, since the message was planned. @throws QuietHoursError */
export function keepQuiet(quiet: QuietHours | null, zone: string, now: Date): void {
  const until = afterQuietHours(now, quiet, zone);
  if (until > now) throw new QuietHoursError(until);
}

/**
 * The next time at which the local clock shows `time`. If daylight saving time skips it, the result is later by the
 * same amount.
 */
export function nextLocalTime(now: Date, time: string, zone: string): Date {
  const [hour = 0, minute = 0] = time.split(":").map(Number);
  const today = DateTime.fromJSDate(now, { zone }).startOf("day");
  for (const days of [0, 1, 2]) {
    const at = today.plus({ days }).set({ hour, minute });
    if (at.toMillis() > now.getTime()) return at.toJSDate();
  }
  return now;
}
