/** Lists the currencies that can be used for payments (ISO 4217), with the number of decimal places of each. */
import { lazy, requirePackage } from "#shared/flow/lazy";

/**
 * The real currencies among the codes with X in the package `currency-codes`. The package's other codes with X stand
 * for metals, funds or tests, and are rejected.
 */
const REAL_X_CURRENCIES = ["XAF", "XCD", "XOF", "XPF"];
/**
 * Currencies that the package `currency-codes` lacks, with their decimal places. XCG is the guilder of Curaçao and Sint
 * Maarten.
 */
const MISSING_CURRENCIES = [["XCG", 2]] as const;

interface CurrencyCodesPackage {
  codes(): string[];
  code(code: string): { digits: number };
}

const getDigitsByCurrency = lazy((): ReadonlyMap<string, number> => {
  const currencyCodes = requirePackage<CurrencyCodesPackage>("currency-codes");
  const codes = currencyCodes.codes().filter((code) => !code.startsWith("X"));
  return new Map([
    ...[...codes, ...REAL_X_CURRENCIES].map(
      (code) => [code, currencyCodes.code(code).digits] as const,
    ),
    ...MISSING_CURRENCIES,
  ]);
});

export const findCurrencyProblem = (code: string): string | undefined =>
  getDigitsByCurrency().has(code)
    ? undefined
    : "must be a currency code (ISO 4217), such as EUR";

/**
 * Returns the number of decimal places of a currency, such as 2 for EUR, 0 for JPY and 3 for KWD.
 * @throws RangeError if the currency code is unknown
 */
export function getCurrencyDigits(currency: string): number {
  const exponent = getDigitsByCurrency().get(currency);
  if (exponent === undefined)
    throw new RangeError(`${currency} is not a currency code of ISO 4217.`);
  return exponent;
}
