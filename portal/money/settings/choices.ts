/** Countries and currencies by their names in the reader's language, as the browser knows them. */
import { locale } from "../../language/language.ts";
import type { Choices } from "../../ui/fields.tsx";

const LETTERS = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"];
/** Regions with a name that ISO 3166 does not list as countries. */
const NO_COUNTRIES = "AC CP CQ DG EA EU EZ IC QO TA UN XA XB ZZ".split(" ");

function named(codes: readonly string[], type: "region" | "currency"): Choices {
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

/** A former code, such as DD, becomes its successor's in a locale. */
const isCurrent = (code: string): boolean =>
  new Intl.Locale(`und-${code}`).region === code;

export const countries = (): Choices =>
  named(
    LETTERS.flatMap((first) => LETTERS.map((second) => first + second)).filter(
      (code) => isCurrent(code) && !NO_COUNTRIES.includes(code),
    ),
    "region",
  );

export const currencies = (): Choices =>
  named(Intl.supportedValuesOf("currency"), "currency");
