/** Tests how the portal names billing periods, and guesses country and currency from an IBAN. */
import { expect, it } from "@jest/globals";
import { formatPeriod } from "../../../portal/language/format-period.ts";
import { guessFromIban } from "../../../portal/setup/guess-from-iban.ts";

it.each([
  ["2026-12-01", "2026-12-31", "Dezember 2026"],
  ["2028-02-01", "2028-02-29", "Februar 2028"],
  ["2027-01-01", "2027-03-31", "Januar–März 2027"],
  ["2028-02-01", "2028-02-28", "01.–28.02.2028"],
  ["2026-12-16", "2026-12-31", "16.–31.12.2026"],
])('formats the period from %s to %s as "%s"', (from, to, name) =>
  expect(formatPeriod({ from, to }, "de")).toBe(name),
);

it.each([
  [" de89 3704", { country: "DE", currency: "EUR" }],
  ["LI21", { country: "LI", currency: "CHF" }],
  ["D", undefined],
  ["", undefined],
  ["IBAN DE89", undefined],
])("guesses the country and currency of the IBAN '%s' as %j", (iban, guess) =>
  expect(guessFromIban(iban)).toEqual(guess),
);
