/** Calculates with days, such as `2026-01-31`, and with local times in a time zone. */
import { DAY_MS } from "#backbone/basics";

const zoneIdsByName = new Map<string, string>();

/** The IANA zones that come closest to the System V zones with daylight saving time, by their hours behind UTC. */
const SYSTEM_V_ZONES: Readonly<Record<string, string>> = {
  4: "America/Halifax",
  5: "America/New_York",
  6: "America/Chicago",
  7: "America/Denver",
  8: "America/Los_Angeles",
  9: "America/Anchorage",
};

function resolveZone(timeZone: string): string {
  const name = new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone;
  const [, hours, summerName] = /^SystemV\/\D+(\d+)(\D*)$/.exec(name) ?? [];
  if (!hours) return name;
  return (summerName && SYSTEM_V_ZONES[hours]) || `Etc/GMT+${hours}`;
}

/** Release 1.0.0 stored any name that Intl knows, and Temporal rejects some of them, such as `PST` and `SystemV/EST5`. */
const toZoneId = (timeZone: string): string =>
  /^(?!UTC)\w{3}$|^(SystemV|US|Canada)\//i.test(timeZone)
    ? zoneIdsByName.getOrInsertComputed(timeZone, resolveZone)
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
  /T[\d:.,]*(Z|[+-]\d\d(:?\d\d)?)$/i.test(text);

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
