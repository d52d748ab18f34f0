/** Validates two-letter country codes (ISO 3166-1). */
import { lazy } from "#shared/flow/lazy";

/**
 * Region codes that Intl knows, but that are not countries: reserved codes, groups of countries and test codes.
 * Kosovo's unofficial code XK is accepted, because it is in common use.
 */
const NON_COUNTRY_CODES = "AC CP CQ DG EA EU EZ IC QO TA UN XA XB ZZ".split(" ");
const getRegionNames = lazy(
  () => new Intl.DisplayNames("en", { type: "region", fallback: "none" }),
);

/**
 * Returns whether the code is a current country code. The last condition rejects outdated and mistaken codes, which
 * Intl would replace, such as UK instead of GB.
 */
const isCountry = (code: string): boolean =>
  /^[A-Z]{2}$/.test(code) &&
  !NON_COUNTRY_CODES.includes(code) &&
  getRegionNames().of(code) !== undefined &&
  new Intl.Locale(`und-${code}`).region === code;

export const findCountryProblem = (code: string): string | undefined =>
  isCountry(code)
    ? undefined
    : "must be the code of a country (ISO 3166-1), as DE, or GB for the United Kingdom";
