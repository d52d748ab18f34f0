/** Finds out how people write numbers and dates in a country, from the locale data of Node.js. */

export type DecimalMark = "comma" | "point";
export type DateOrder = "dmy" | "mdy";

/**
 * Returns the locale of a country's main language, such as `de-AT` for `AT`. The script (`Latn`) is left out, because
 * Intl would otherwise ignore the country.
 */
const getMainLocale = (country: string): string =>
  `${new Intl.Locale(`und-${country}`).maximize().language}-${country}`;

export const getDecimalMark = (country: string): DecimalMark =>
  (0.5).toLocaleString(getMainLocale(country)).includes(",") ? "comma" : "point";

/**
 * Returns whether the day or the month comes first in a date such as `04/05/2026` in this country. Returns undefined
 * for a country that writes dates with dots, because a date with slashes then comes from a foreign program.
 */
export function getSlashDateOrder(country: string): DateOrder | undefined {
  const parts = new Intl.DateTimeFormat(getMainLocale(country)).formatToParts(0);
  if (parts.some(({ value }) => value.includes("."))) return undefined;
  const [firstPart] = parts;
  return firstPart?.type === "day"
    ? "dmy"
    : firstPart?.type === "month"
      ? "mdy"
      : undefined;
}

const LETTERS = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"];
let countryByTimeZone: ReadonlyMap<string, string> | undefined;

/** Returns the code of the country that a time zone belongs to, or undefined for zones such as UTC. */
export function findCountryByTimeZone(timeZone: string): string | undefined {
  countryByTimeZone ??= new Map(
    LETTERS.flatMap((a) => LETTERS.map((b) => new Intl.Locale(`und-${a}${b}`))).flatMap(
      (locale) =>
        (locale.getTimeZones() ?? []).map((zone) => [zone, locale.region ?? ""] as const),
    ),
  );
  // The name is resolved through Intl first, because Intl uses older names for some zones, such as Europe/Kiev.
  return countryByTimeZone.get(
    new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone,
  );
}
