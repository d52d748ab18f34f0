/**
 * Calculates the end of quiet hours and the time of the next digest in a person's time zone, also on days when the
 * clocks change.
 */
import { toLocalDate, toLocalTime, toTimestamp } from "#shared/days";
import { QuietHoursError } from "../errors.ts";

/**
 * The daily period in which a person gets e-mails, SMS and push messages only if they are critical, as `HH:MM` in their
 * time zone. It may span midnight, such as from 22:00 to 07:00. If both times are equal, there are no quiet hours.
 */
export interface QuietHours {
  from: string;
  to: string;
}

const MINUTES_PER_DAY = 24 * 60;
/**
 * The end of quiet hours is found by advancing the clock in steps of at most this many minutes. Daylight saving time
 * starts and ends only at multiples of 15 minutes, so no step jumps over such a change.
 */
const STEP_MINUTES = 15;

const parseMinuteOfDay = (time: string): number => {
  const [hour = 0, minute = 0] = time.split(":").map(Number);
  return hour * 60 + minute;
};

const getMinuteOfDay = (localTime: Temporal.ZonedDateTime): number =>
  localTime.hour * 60 + localTime.minute;

function isQuiet(minute: number, { from, to }: QuietHours): boolean {
  const [start, end] = [parseMinuteOfDay(from), parseMinuteOfDay(to)];
  return start <= end ? minute >= start && minute < end : minute >= start || minute < end;
}

/** Returns `now`, or the end of the quiet hours if they are in progress. */
export function afterQuietHours(
  now: Date,
  quietHours: QuietHours | null,
  zone: string,
): Date {
  if (!quietHours) return now;
  let localTime = toLocalTime(now, zone);
  if (!isQuiet(getMinuteOfDay(localTime), quietHours)) return now;
  localTime = localTime.round({ smallestUnit: "minute", roundingMode: "floor" });
  // Advances in small steps, so that an hour that daylight saving time skips or repeats is handled correctly.
  for (let elapsedMinutes = 0; elapsedMinutes <= 2 * MINUTES_PER_DAY;) {
    const minutesLeft =
      (parseMinuteOfDay(quietHours.to) - getMinuteOfDay(localTime) + MINUTES_PER_DAY) %
      MINUTES_PER_DAY;
    const step = Math.min(
      minutesLeft || STEP_MINUTES,
      STEP_MINUTES - (localTime.minute % STEP_MINUTES),
    );
    localTime = localTime.add({ minutes: step });
    elapsedMinutes += step;
    if (!isQuiet(getMinuteOfDay(localTime), quietHours))
      return new Date(localTime.epochMilliseconds);
  }
  return now;
}

/**
 * Checks the quiet hours again just before sending, because they may have begun or been changed since the message was
 * planned.
 * @throws QuietHoursError if the person is in their quiet hours now
 */
export function assertNotQuietHours(
  quietHours: QuietHours | null,
  zone: string,
  now: Date,
): void {
  const until = afterQuietHours(now, quietHours, zone);
  if (until > now) throw new QuietHoursError(until);
}

/**
 * Returns the next moment at which the local clock shows `time`. If the clocks jump from 02:00 to 03:00 on that day,
 * 02:30 becomes 03:30.
 */
export function nextLocalTime(now: Date, time: string, zone: string): Date {
  const today = toLocalDate(now, zone);
  for (const days of [0, 1, 2]) {
    const candidate = new Date(toTimestamp(today.add({ days }), zone, time));
    if (candidate > now) return candidate;
  }
  return now;
}
