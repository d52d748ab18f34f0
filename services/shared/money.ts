/**
 * Formats amounts of money. Amounts are stored in minor units, with the number of decimal places that ISO 4217 defines.
 * `Intl` assumes another number for some currencies, so its default is never used. For example, ISO gives the forint 2
 * places and Intl gives it 0, so 1,250,000 minor units would be shown as 1,250,000 instead of 12,500 forints.
 */
import { getCurrencyDigits } from "./formats/currency.ts";

export interface Money {
  /** The amount in the currency's minor units, such as cents. */
  amount: number;
  /** The ISO 4217 code of the currency, such as `EUR`. */
  currency: string;
}

/** The currency of a building that has not set a currency. */
export const DEFAULT_CURRENCY = "EUR";

/**
 * Formats an amount as a plain decimal number for other programs. For example, 1250 minor units become `12.50` in EUR,
 * `1250` in JPY and `1.250` in KWD.
 */
export function toDecimalString({ amount, currency }: Money): string {
  const digits = getCurrencyDigits(currency);
  const sign = amount < 0 ? "-" : "";
  const text = String(Math.abs(amount)).padStart(digits + 1, "0");
  return digits === 0
    ? sign + text
    : `${sign}${text.slice(0, -digits)}.${text.slice(-digits)}`;
}

const numberFormatCache = new Map<string, Intl.NumberFormat>();

/** Returns a cached `Intl.NumberFormat`, because creating a formatter takes as long as using it a hundred times. */
export function getNumberFormat(
  locale: string,
  options: Intl.NumberFormatOptions,
): Intl.NumberFormat {
  const key = `${locale} ${JSON.stringify(options)}`;
  return numberFormatCache.getOrInsertComputed(
    key,
    () => new Intl.NumberFormat(locale, options),
  );
}

/**
 * Casts a decimal string to the type that `Intl.NumberFormat` accepts. Intl formats such a string exactly, without
 * floating-point errors.
 */
export const asNumericString = (text: string) => text as `${number}`;

/**
 * Formats an amount for people, in their language. Examples are `€12.50` in English, or `12,50 EUR` in German if
 * `currencyDisplay` is `code`.
 */
export function formatCurrency(
  locale: string,
  money: Money,
  currencyDisplay: "symbol" | "code" = "symbol",
): string {
  const { currency } = money;
  const digits = getCurrencyDigits(currency);
  const format = getNumberFormat(locale, {
    style: "currency",
    currency,
    currencyDisplay,
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
  });
  return format.format(asNumericString(toDecimalString(money)));
}
