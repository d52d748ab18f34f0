/** Parses message bodies and timestamps in the forms that publishers in other programming languages commonly write. */

/** Removes a leading byte order mark. .NET and PowerShell write one in UTF-8 text, and `JSON.parse` rejects it. */
export const stripBom = (text: string): string =>
  text.startsWith("\ufeff") ? text.slice(1) : text;

export const decodeBodyText = (content: Buffer): string =>
  stripBom(content.toString("utf8"));

/**
 * Matches an ISO 8601 time. It also accepts a space instead of the `T` (Python), and missing seconds or a trailing zone
 * name (Java).
 */
const ISO_8601 =
  /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d)(?:(:\d\d)(?:[.,](\d{1,12}))?)?(?:Z|([+-]\d\d)(?::?(\d\d))?)?(?:\[[\w/+:-]{1,64}\])?)?$/i;

/**
 * Parses an ISO 8601 time, and treats a time without an offset as UTC. `Date.parse` alone would use the local time
 * zone, and would accept "1" as the year 2001.
 * @returns undefined if the value is not an ISO 8601 time
 */
export function parseTimestamp(text: unknown): Date | undefined {
  const parts = typeof text === "string" ? ISO_8601.exec(text) : null;
  if (!parts) return undefined;
  const [
    ,
    day,
    time = "00:00",
    seconds = ":00",
    fraction = "0",
    hours = "+00",
    minutes = "00",
  ] = parts;
  const date = new Date(`${day}T${time}${seconds}.${fraction}${hours}:${minutes}`);
  // Rejects a day that does not exist, because JavaScript would silently turn 30 February into a day in March.
  const isValidDay = new Date(`${day}T00:00Z`).getUTCDate() === Number(day?.slice(-2));
  return isValidDay && !Number.isNaN(date.getTime()) ? date : undefined;
}
