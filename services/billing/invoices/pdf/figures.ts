/** Formats fixed-point integers for a locale. Pure. */
import { exact, numberFormat } from "#shared/money";
import { pointed } from "../../basics/decimals.ts";

/** @param digits the number of decimal places in `value` */
export const numberText = (locale: string, value: number, digits: number): string =>
  numberFormat(locale, { maximumFractionDigits: digits }).format(
    exact(pointed(value, digits)),
  );

/** `rate`: basis points. */
export const percentText = (locale: string, rate: number): string =>
  `${numberText(locale, rate, 2)} %`;
