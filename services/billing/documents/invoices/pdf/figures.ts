/** Formats fixed-point integers for a locale. This file does not access the database. */
import { asNumericString, getNumberFormat } from "#shared/money";
import { formatFixedPoint } from "../../basics/decimals.ts";

/**
 * Formats a fixed-point integer for a locale.
 * @param digits the number of decimal places in `value`: with 3, the value 1500 means 1.5
 */
export const formatNumber = (locale: string, value: number, digits: number): string =>
  getNumberFormat(locale, { maximumFractionDigits: digits }).format(
    asNumericString(formatFixedPoint(value, digits)),
  );

/** Formats a rate in basis points as a percentage, so 1900 becomes "19 %". */
export const formatPercent = (locale: string, rate: number): string =>
  `${formatNumber(locale, rate, 2)} %`;
