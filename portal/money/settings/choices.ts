/** Builds the options for choosing a country or a currency. The browser supplies their names in the user's language. */
import { locale } from "../../language/language.ts";
import type { Choices } from "../../ui/fields.tsx";

const LETTERS = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"];
/** Region codes for which browsers have a name, but which ISO 3166 does not list as countries. */
const NON_COUNTRY_CODES = "AC CP CQ DG EA EU EZ IC QO TA UN XA XB ZZ".split(" ");

function toNamedChoices(codes: readonly string[], type: "region" | "currency"): Choices {
  const names = new Intl.DisplayNames(locale(), { type, fallback: "none" });
  return codes
    .flatMap((code) => {
      const name = names.of(code);
      return name
        ? [[code, type === "currency" ? `${name} (${code})` : name] as const]
        : [];
    })
    .sort(([, a], [, b]) => a.localeCompare(b, locale()));
}

/**
 * Returns false for an obsolete country code. `Intl.Locale` replaces such a code with its successor, for example DD
 * with DE.
 */
const isCurrent = (code: string): boolean =>
  new Intl.Locale(`und-${code}`).region === code;

export const listCountries = (): Choices =>
  toNamedChoices(
    LETTERS.flatMap((first) => LETTERS.map((second) => first + second)).filter(
      (code) => isCurrent(code) && !NON_COUNTRY_CODES.includes(code),
    ),
    "region",
  );

export const listCurrencies = (): Choices =>
  toNamedChoices(Intl.supportedValuesOf("currency"), "currency");
