/** Checks whether the account that a bank statement names is the account of a given IBAN. The functions are pure. */
import { normalizeIban } from "../basics/iban.ts";

/**
 * The layout of the BBAN (the IBAN without its country and check digits) by country. A BBAN consists of some letters of
 * the bank's BIC, a numeric bank code and the account number. The table gives the lengths of the first two parts.
 */
const BBAN_LAYOUTS: Record<string, readonly [letters: number, code: number]> = {
  AT: [0, 5],
  CH: [0, 5],
  DE: [0, 8],
  GB: [4, 6],
  IE: [4, 6],
  LI: [0, 5],
  LU: [0, 3],
  NL: [4, 0],
};
const POSTFINANCE_BANK_CODE = "09000";
/** Matches the suffix 888 that accounts of the former Dresdner Bank have after the ten digits that are in their IBAN. */
const DRESDNER_SUFFIX = /(?<=^\d{10})888$/;

const stripLeadingZeros = (number: string): string => number.replace(/^0+/, "");

/** Removes the currency code that some banks append to an account number, as in `532013000EUR`. */
const stripCurrency = (part: string): string => part.replace(/(?<=\d)[A-Z]{3}$/, "");

/**
 * Converts a Swiss postal account number to the form that it has in an IBAN, by padding the middle part to six digits.
 * For example, `30-12345-6` becomes `300123456`.
 */
const expandPostalAccount = (accountText: string): string =>
  accountText.replace(
    /\b(\d\d)-(\d{1,6})-(\d)\b/,
    (_, region: string, number: string, check: string) =>
      region + number.padStart(6, "0") + check,
  );

/**
 * Returns true if a statement's account is the account of this IBAN. The statement must give either the IBAN or the
 * complete account number. If the number comes with a bank code or a BIC, that must fit the IBAN too.
 * @param accountText the account as the statement gives it, such as `COBADEFFXXX/DE89…`, `37040044/532013000EUR`,
 * `//AT19043/00234573201/EUR` or `4171.64.300`
 */
export function matchesIban(accountText: string, iban: string): boolean {
  const [country, bban] = [iban.slice(0, 2), iban.slice(4)];
  const parts = (
    country === "CH" && bban.startsWith(POSTFINANCE_BANK_CODE)
      ? expandPostalAccount(accountText)
      : accountText
  )
    .split("/")
    .map((part) => normalizeIban(part.replaceAll(".", "")))
    .filter((part) => !/^(?:[A-Z]{3})?$/.test(part));
  // Accept the IBAN without its country code too, because Polish banks write it like that.
  const ibanVariants = [iban, iban.slice(2), bban];
  if (
    parts.some(
      (part) => ibanVariants.includes(part) || ibanVariants.includes(stripCurrency(part)),
    )
  )
    return true;
  const layout = BBAN_LAYOUTS[country];
  if (!layout) return stripCurrency(parts.join("")) === bban;

  const bicLetters = bban.slice(0, layout[0]);
  const bankCode = bban.slice(layout[0], layout[0] + layout[1]);
  const accountNumber = bban.slice(layout[0] + layout[1]);
  const matchesBank = (bank: string): boolean => {
    if (/^[A-Z]{6}/.test(bank))
      return bicLetters === ""
        ? bank.startsWith(country, 4)
        : bank.startsWith(bicLetters);
    return (
      stripLeadingZeros(bank.startsWith(country) ? bank.slice(2) : bank) ===
      stripLeadingZeros(bankCode)
    );
  };
  const lastPart = stripCurrency(parts.pop() ?? "");
  const statedNumber =
    country === "DE" ? lastPart.replace(DRESDNER_SUFFIX, "") : lastPart;
  return (
    parts.every(matchesBank) &&
    (stripLeadingZeros(statedNumber) === stripLeadingZeros(accountNumber) ||
      statedNumber === bankCode + accountNumber)
  );
}
