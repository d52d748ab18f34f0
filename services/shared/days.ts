/** Calculates with days, such as `2026-01-31`, and with local times in a time zone. */
import { DAY_MS } from "#backbone/basics";

const zonesByAbbreviation = new Map<string, string>();

/** Release 1.0.0 stored abbreviations such as `PST`, which Intl knows, but Temporal rejects. */
const toZoneId = (timeZone: string): string =>
  timeZone.length === 3 && timeZone !== "UTC"
    ? zonesByAbbreviation.getOrInsertComputed(
        timeZone,
        () => new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone,
      )
    : timeZone;

/** @param time a date, or milliseconds since the epoch */
export const toLocalTime = (
  time: Date | number,
  timeZone: string,
): Temporal.ZonedDateTime =>
  Temporal.Instant.fromEpochMilliseconds(Number(time)).toZonedDateTimeISO(
    toZoneId(timeZone),
  );

export const toLocalDate = (time: Date | number, timeZone: string): Temporal.PlainDate =>
  toLocalTime(time, timeZone).toPlainDate();

/** Returns the day of `time` in the time zone, such as `2026-01-31`. */
export const toLocalDay = (time: Date | number, timeZone: string): string =>
  toLocalDate(time, timeZone).toString();

/** Uses `Date`, which is several times faster here than `Temporal`, because a fee run calls it for every invoice. */
export const addDays = (day: string, days: number): string =>
  new Date(Date.parse(day) + days * DAY_MS)
    .toISOString()
    .slice(0, -"T00:00:00.000Z".length);

/**
 * Returns when the clocks of a time zone show `time` (`HH:MM`) on a day, in milliseconds since the epoch. A time that
 * occurs twice means its first occurrence. If the clocks jump from 02:00 to 03:00, 02:30 becomes 03:30.
 * @param time `00:00` is the start of the day, and `24:00` is the start of the next day
 */
export function toTimestamp(
  day: Temporal.PlainDate | string,
  timeZone: string,
  time = "00:00",
): number {
  const date = typeof day === "string" ? Temporal.PlainDate.from(day) : day;
  if (time === "24:00") return toTimestamp(date.add({ days: 1 }), timeZone);
  return date.toZonedDateTime({ timeZone: toZoneId(timeZone), plainTime: time })
    .epochMilliseconds;
}

export const hasOffset = (text: string): boolean =>
  /T.*(Z|[+-]\d\d(:?\d\d)?)$/i.test(text);

/**
 * Parses a day or a time in ISO 8601. A text without an offset is taken to be in `timeZone`, as by `toTimestamp`.
 * Returns undefined if the text or the time zone is invalid.
 */
export function parseLocalTime(
  text: string,
  timeZone: string,
): Temporal.ZonedDateTime | undefined {
  try {
    return hasOffset(text)
      ? Temporal.Instant.from(text).toZonedDateTimeISO(toZoneId(timeZone))
      : Temporal.PlainDateTime.from(text).toZonedDateTime(toZoneId(timeZone));
  } catch {
    return undefined;
  }
}

export const isValidDay = (day: string): boolean =>
  parseLocalTime(day, "UTC") !== undefined;
