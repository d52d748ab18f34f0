/** Time zones by their IANA names. */
import { lazy, requirePackage } from "#shared/flow/lazy";

/**
 * Zones and links by name in lower case, loaded on first use. Intl alone is not sufficient: it accepts offsets and
 * names known only to ICU, and returns outdated names.
 */
const ianaNames = lazy(() => {
  const { zones } = requirePackage<{ zones: object }>("tzdata");
  return new Map(Object.keys(zones).map((name) => [name.toLowerCase(), name]));
});

/** Intl and luxon must support it. This excludes the placeholder "Factory" and zones newer than Node. */
function isComputable(timeZone: string): boolean {
  try {
    new Intl.DateTimeFormat("en", { timeZone });
    return true;
  } catch {
    return false;
  }
}

/**
 * `europe/berlin` -> `Europe/Berlin`. Links are kept: `asia/calcutta` -> `Asia/Calcutta`. Unknown names are returned
 * unchanged.
 */
export const canonicalTimeZone = (name: string): string =>
  ianaNames().get(name.trim().toLowerCase()) ?? name;

export const timeZoneFault = (name: string): string | undefined =>
  ianaNames().get(name.toLowerCase()) === name && isComputable(name)
    ? undefined
    : "must be an IANA time zone, such as Europe/Berlin or UTC";
