/** Validates and normalises the IANA names of time zones, such as `Europe/Berlin`. */

/** Returns the correct spelling of a zone's name, or undefined if IANA has no such zone. */
function findIanaName(name: string): string | undefined {
  // Temporal also accepts an offset such as `+01:00`.
  if (!/^[a-z]/i.test(name)) return undefined;
  try {
    return new Temporal.ZonedDateTime(0n, name).timeZoneId;
  } catch {
    return undefined;
  }
}

/**
 * Corrects the case of a time zone's name, so `europe/berlin` becomes `Europe/Berlin`. An alias is not resolved, so
 * `asia/calcutta` becomes `Asia/Calcutta`. An unknown name is returned unchanged.
 */
export const canonicalTimeZone = (name: string): string =>
  findIanaName(name.trim()) ?? name;

export const findTimeZoneProblem = (name: string): string | undefined =>
  findIanaName(name) === name
    ? undefined
    : "must be an IANA time zone, such as Europe/Berlin or UTC";
