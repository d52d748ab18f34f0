/** Currencies that can be used for payments (ISO 4217), and their number of decimal digits. */
import { lazy, requirePackage } from "#shared/flow/lazy";

/** Codes that begin with X stand for metals, funds and tests, except these. */
const MONEY_WITH_X = ["XAF", "XCD", "XOF", "XPF"];
/** Missing in the library's list: the guilder of Curaçao and Sint Maarten. */
const NEWER = [["XCG", 2]] as const;

interface Listed {
  codes(): string[];
  code(code: string): { digits: number };
}

const digits = lazy((): ReadonlyMap<string, number> => {
  const listed = requirePackage<Listed>("currency-codes");
  const codes = listed.codes().filter((code) => !code.startsWith("X"));
  return new Map([
    ...[...codes, ...MONEY_WITH_X].map(
      (code) => [code, listed.code(code).digits] as const,
    ),
    ...NEWER,
  ]);
});

export const currencyFault = (code: string): string | undefined =>
  digits().has(code) ? undefined : "must be a currency code (ISO 4217), such as EUR";

/** Digits after the decimal point: EUR 2, JPY 0, KWD 3. @throws RangeError for an unknown code */
export function exponentOf(currency: string): number {
  const exponent = digits().get(currency);
  if (exponent === undefined)
    throw new RangeError(`${currency} is not a currency code of ISO 4217.`);
  return exponent;
}
