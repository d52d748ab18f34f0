/** Validates and normalises the IANA names of time zones, such as `Europe/Berlin`. */
import { lazy, requirePackage } from "#shared/flow/lazy";

/**
 * Returns a map from the lower-case name of each IANA zone or alias to its correct spelling. The names come from the
 * package `tzdata`, on first use. Intl alone is not enough, because it also accepts offsets and names that only ICU
 * knows, and it returns outdated names.
 */
const getIanaNames = lazy(() => {
  const { zones } = requirePackage<{ zones: object }>("tzdata");
  return new Map(Object.keys(zones).map((name) => [name.toLowerCase(), name]));
});

/**
 * Returns whether Intl, and therefore luxon, can calculate with the time zone. This excludes IANA's placeholder
 * "Factory", and zones that are newer than this version of Node.js.
 */
function isSupportedByIntl(timeZone: string): boolean {
  try {
    new Intl.DateTimeFormat("en", { timeZone });
    return true;
  } catch {
    return false;
  }
}

/**
 * Corrects the case of a time zone's name, so `europe/berlin` becomes `Europe/Berlin`. An alias is not resolved, so
 * `asia/calcutta` becomes `Asia/Calcutta`. An unknown name is returned unchanged.
 */
export const canonicalTimeZone = (name: string): string =>
  getIanaNames().get(name.trim().toLowerCase()) ?? name;

export const findTimeZoneProblem = (name: string): string | undefined =>
  getIanaNames().get(name.toLowerCase()) === name && isSupportedByIntl(name)
    ? undefined
    : "must be an IANA time zone, such as Europe/Berlin or UTC";
