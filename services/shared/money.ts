/**
 * Formats amounts with the decimal digits of ISO 4217. `Intl` differs for some currencies: 12,500 forints, stored as
 * 1,250,000 fillér, would be shown as a hundred times as many.
 */
import { exponentOf } from "./formats/currency.ts";

export interface Money {
  /** Minor units. */
  amount: number;
  /** ISO 4217. */
  currency: string;
}

/** Of a building that has not set a currency. */
export const DEFAULT_CURRENCY = "EUR";

/** For programs: `12.50`, `1250`, `1.250`. */
export function decimal({ amount, currency }: Money): string {
  const digits = exponentOf(currency);
  const sign = amount < 0 ? "-" : "";
  const text = String(Math.abs(amount)).padStart(digits + 1, "0");
  return digits === 0
    ? sign + text
    : `${sign}${text.slice(0, -digits)}.${text.slice(-digits)}`;
}

const formats = new Map<string, Intl.NumberFormat>();

/** Cached, because creating a formatter costs as much as a hundred uses. */
export function numberFormat(
  locale: string,
  options: Intl.NumberFormatOptions,
): Intl.NumberFormat {
  const key = `${locale} ${JSON.stringify(options)}`;
  const known = formats.get(key) ?? new Intl.NumberFormat(locale, options);
  formats.set(key, known);
  return known;
}

/** Numbers in strings are formatted exactly, without floating-point arithmetic. */
export const exact = (text: string) => text as `${number}`;

/** For people, in their language: `€12.50`, or with `code` `12,50 EUR`. */
export function sumText(
  locale: string,
  money: Money,
  currencyDisplay: "symbol" | "code" = "symbol",
): string {
  const { currency } = money;
  const digits = exponentOf(currency);
  const format = numberFormat(locale, {
    style: "currency",
    currency,
    currencyDisplay,
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
  });
  return format.format(exact(decimal(money)));
}
