/** Reads bodies and timestamps as the usual libraries of other languages write them. */

/** .NET and PowerShell begin UTF-8 with a byte order mark, which `JSON.parse` refuses. */
export const withoutMark = (text: string): string =>
  text.startsWith("\ufeff") ? text.slice(1) : text;

export const textOf = (content: Buffer): string => withoutMark(content.toString("utf8"));

/** Also with a space (Python), and without seconds or with the name of the zone (Java). */
const ISO_8601 =
  /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d)(?:(:\d\d)(?:[.,](\d{1,12}))?)?(?:Z|([+-]\d\d)(?::?(\d\d))?)?(?:\[[\w/+:-]{1,64}\])?)?$/i;

/**
 * `Date.parse` alone would take "1" for the year 2001, and a time without an offset for the node's local time. Here
 * that is UTC.
 * @returns undefined if it is not an ISO 8601 time
 */
export function timeOf(text: unknown): Date | undefined {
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
  // JavaScript would turn 30 February into March.
  const isDay = new Date(`${day}T00:00Z`).getUTCDate() === Number(day?.slice(-2));
  return isDay && !Number.isNaN(date.getTime()) ? date : undefined;
}
