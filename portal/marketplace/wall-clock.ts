/** Between instants and what a clock in a building shows. Without a time zone, it is the reader's. */

/** `2027-03-01T09:30` */
export const wallClock = (at: string | number, timeZone: string | undefined): string =>
  new Date(at)
    .toLocaleString("sv-SE", {
      dateStyle: "short",
      timeStyle: "short",
      ...(timeZone && { timeZone }),
    })
    .replace(" ", "T");

export function instant(day: string, time: string, timeZone: string | undefined): string {
  const asUtc = Date.parse(`${day}T${time}Z`);
  const offsetAt = (at: number): number => Date.parse(`${wallClock(at, timeZone)}Z`) - at;
  // Twice, because the clocks may change between the first guess and the answer.
  return new Date(asUtc - offsetAt(asUtc - offsetAt(asUtc))).toISOString();
}
