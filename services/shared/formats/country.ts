/** Countries by their codes of two letters (ISO 3166-1). */
import { lazy } from "#shared/flow/lazy";

/** Codes that Intl knows as well: reserved ones, groups of countries, tests. Kosovo's XK stays: everybody uses it. */
const NO_COUNTRY = "AC CP CQ DG EA EU EZ IC QO TA UN XA XB ZZ".split(" ");
const names = lazy(
  () => new Intl.DisplayNames("en", { type: "region", fallback: "none" }),
);

/** Intl replaces outdated and mistaken codes, as UK by GB. */
const isCountry = (code: string): boolean =>
  /^[A-Z]{2}$/.test(code) &&
  !NO_COUNTRY.includes(code) &&
  names().of(code) !== undefined &&
  new Intl.Locale(`und-${code}`).region === code;

export const countryFault = (code: string): string | undefined =>
  isCountry(code)
    ? undefined
    : "must be the code of a country (ISO 3166-1), as DE, or GB for the United Kingdom";
