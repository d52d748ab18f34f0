/** How people write numbers and dates in a country, according to the locale data of Node.js. */

export type DecimalMark = "comma" | "point";
export type DateOrder = "dmy" | "mdy";

/** Without the script, with which Intl would overlook the country. */
const localeOf = (country: string): string =>
  `${new Intl.Locale(`und-${country}`).maximize().language}-${country}`;

export const decimalMarkOf = (country: string): DecimalMark =>
  (0.5).toLocaleString(localeOf(country)).includes(",") ? "comma" : "point";

/** undefined where dates have dots: there, one with slashes comes from a program of another country. */
export function slashedOrderOf(country: string): DateOrder | undefined {
  const parts = new Intl.DateTimeFormat(localeOf(country)).formatToParts(0);
  if (parts.some(({ value }) => value.includes("."))) return undefined;
  const [first] = parts;
  return first?.type === "day" ? "dmy" : first?.type === "month" ? "mdy" : undefined;
}

const LETTERS = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"];
let countries: ReadonlyMap<string, string> | undefined;

/** undefined for zones such as UTC. */
export function countryOfZone(timeZone: string): string | undefined {
  countries ??= new Map(
    LETTERS.flatMap((a) => LETTERS.map((b) => new Intl.Locale(`und-${a}${b}`))).flatMap(
      (locale) =>
        (locale.getTimeZones() ?? []).map((zone) => [zone, locale.region ?? ""] as const),
    ),
  );
  // Intl has its own names for some zones: Europe/Kiev.
  return countries.get(
    new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone,
  );
}
