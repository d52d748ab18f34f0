/** Converts between instants and the local time in a building's time zone. Without a time zone, the browser's is used. */

/** Returns the local date and time of an instant, such as `2027-03-01T09:30`. */
export const toWallClock = (
  timestamp: string | number,
  timeZone: string | undefined,
): string =>
  new Date(timestamp)
    .toLocaleString("sv-SE", {
      dateStyle: "short",
      timeStyle: "short",
      ...(timeZone && { timeZone }),
    })
    .replace(" ", "T");

/** Returns the ISO timestamp of a local day and time, such as `2027-03-01` and `09:30`. */
export function toInstant(
  day: string,
  time: string,
  timeZone: string | undefined,
): string {
  const asUtc = Date.parse(`${day}T${time}Z`);
  const getOffset = (timestamp: number): number =>
    Date.parse(`${toWallClock(timestamp, timeZone)}Z`) - timestamp;
  // The UTC offset is computed twice, because daylight saving time may start or end between the first estimate and the
  // result.
  return new Date(asUtc - getOffset(asUtc - getOffset(asUtc))).toISOString();
}
