/** Compares the account that a statement names with an IBAN. Pure. */
import { plainIban } from "../basics/iban.ts";

/** An IBAN's account part by country: the letters of the bank's BIC, its numeric code, and the account's number. */
const LAYOUTS: Record<string, readonly [letters: number, code: number]> = {
  AT: [0, 5],
  CH: [0, 5],
  DE: [0, 8],
  GB: [4, 6],
  IE: [4, 6],
  LI: [0, 5],
  LU: [0, 3],
  NL: [4, 0],
};
const POSTFINANCE = "09000";
/** Accounts of the former Dresdner Bank have this behind the ten digits that are in their IBAN. */
const DRESDNER_SUFFIX = /(?<=^\d{10})888$/;

const unpadded = (number: string): string => number.replace(/^0+/, "");

/** Some banks append the currency. */
const withoutCurrency = (part: string): string => part.replace(/(?<=\d)[A-Z]{3}$/, "");

/** A Swiss postal account, 30-12345-6, has six digits in its middle. */
const postal = (written: string): string =>
  written.replace(
    /\b(\d\d)-(\d{1,6})-(\d)\b/,
    (_, region: string, number: string, check: string) =>
      region + number.padStart(6, "0") + check,
  );

/**
 * True if the statement names the IBAN, or the whole account number in it and no other bank.
 * @param written such as `COBADEFFXXX/DE89…`, `37040044/532013000EUR`, `//AT19043/00234573201/EUR` or `4171.64.300`
 */
export function isAccountOf(written: string, iban: string): boolean {
  const [country, bban] = [iban.slice(0, 2), iban.slice(4)];
  const parts = (
    country === "CH" && bban.startsWith(POSTFINANCE) ? postal(written) : written
  )
    .split("/")
    .map((part) => plainIban(part.replaceAll(".", "")))
    .filter((part) => !/^(?:[A-Z]{3})?$/.test(part));
  // Polish banks write the IBAN without its country.
  const wholes = [iban, iban.slice(2), bban];
  if (
    parts.some((part) => wholes.includes(part) || wholes.includes(withoutCurrency(part)))
  )
    return true;
  const layout = LAYOUTS[country];
  if (!layout) return withoutCurrency(parts.join("")) === bban;

  const letters = bban.slice(0, layout[0]);
  const code = bban.slice(layout[0], layout[0] + layout[1]);
  const number = bban.slice(layout[0] + layout[1]);
  const isBank = (bank: string): boolean => {
    if (/^[A-Z]{6}/.test(bank))
      return letters === "" ? bank.startsWith(country, 4) : bank.startsWith(letters);
    return unpadded(bank.startsWith(country) ? bank.slice(2) : bank) === unpadded(code);
  };
  const last = withoutCurrency(parts.pop() ?? "");
  const named = country === "DE" ? last.replace(DRESDNER_SUFFIX, "") : last;
  return (
    parts.every(isBank) &&
    (unpadded(named) === unpadded(number) || named === code + number)
  );
}
