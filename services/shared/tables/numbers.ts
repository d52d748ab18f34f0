/**
 * Parses numbers as people write them, such as `1.234,50 €`, `(250.00)` or `85,32/1000`. Fractions are kept as strings,
 * so there are no floating-point errors.
 */
import { toAsciiDigits } from "../text/fold.ts";
import type { DecimalMark } from "./conventions.ts";

export interface NumberText {
  sign: "" | "-";
  /** The digits with their thousands separators and decimal mark, such as `1.234,50`. */
  digits: string;
  /** The text before or after the number, in lower case, such as `€`, `m2` or `/1000`. */
  unit: string;
  /**
   * Whether the number is in scientific notation, such as `1.23E+03`, and a spreadsheet program may have cut off some
   * of its digits.
   */
  isRounded?: true;
}

const MAX_LENGTH = 60;
const NUMBER = /^([^\d.,]*)([.,]?\d(?:[\d.,' ]*\d)?)(\D.*)?$/s;
/**
 * Matches a number in brackets, which is how accountants write a negative amount. The currency may be inside or outside
 * the brackets.
 */
const IN_BRACKETS = /^[^\d()]*\([^\d()]*\d[^()]*\)[^\d()]*$/;
const MINUS = /[-\u2010-\u2015\u2212]/g;

const EXPONENT = /^([-+]?)(\d)(?:([.,])(\d+))?e([-+]?\d\d?)$/i;

/**
 * Converts scientific notation to plain digits. A number such as `1.23E+03` or `1.23457E+11` is marked as rounded,
 * because spreadsheet programs shorten numbers in that way and digits may be lost. A number with a single decimal, such
 * as `2.5E+3`, counts as exact, because programs write that form only when the remaining digits are zeros.
 */
function expandExponent(text: string): NumberText {
  const [, sign, firstDigit = "", mark = ".", fractionDigits = "", exponent] =
    EXPONENT.exec(text) ?? [];
  const shift = Number(exponent);
  const allDigits = (
    "0".repeat(Math.max(0, -shift)) +
    firstDigit +
    fractionDigits
  ).padEnd(shift + 1, "0");
  const pointIndex = Math.max(0, shift) + 1;
  const [integerPart, fraction] = [
    allDigits.slice(0, pointIndex),
    allDigits.slice(pointIndex),
  ];
  return {
    sign: sign === "-" ? "-" : "",
    // The fraction is padded to four digits, because three digits could be mistaken for a group of thousands.
    digits: fraction ? integerPart + mark + fraction.padEnd(4, "0") : integerPart,
    unit: "",
    ...(fractionDigits.length > 1 &&
      fractionDigits.length < shift && { isRounded: true }),
  };
}

/**
 * Splits a number's text into its sign, digits and unit, without deciding on the decimal mark. Returns undefined if the
 * text is not a number.
 */
export function parseNumberText(text: string): NumberText | undefined {
  if (text.length > MAX_LENGTH) return undefined;
  const normalized = toAsciiDigits(text.normalize("NFKC"))
    .replace(MINUS, "-")
    .replaceAll("’", "'")
    // Removes the dash of "250,-", which means a whole amount and not a negative amount.
    .replace(/(?<=\d)[.,]-{1,2}/, "");
  if (EXPONENT.test(normalized)) return expandExponent(normalized);
  const inBrackets = IN_BRACKETS.test(normalized);
  const [, before = "", digits, after = ""] =
    NUMBER.exec(inBrackets ? normalized.replace(/[()]/g, "") : normalized) ?? [];
  if (!digits) return undefined;
  const surroundingText = before + after;
  const minuses = surroundingText.split("-").length - 1 + Number(inBrackets);
  if (minuses > 1) return undefined;
  const unit = surroundingText.replace(/[-+\s]/g, "").toLowerCase();
  return { sign: minuses === 1 ? "-" : "", digits, unit };
}

/**
 * The valid forms of a number for each decimal mark. Digits may be grouped in threes, or in the Indian way, as in
 * `12,34,567`.
 */
const DIGIT_PATTERNS: Readonly<Record<DecimalMark, RegExp>> = {
  comma: /^(\d*|[1-9]\d{0,2}(?:[.' ]\d{3})+)(?:,(\d+))?$/,
  point: /^(\d*|[1-9]\d{0,2}(?:[,' ]\d{3})+|[1-9]\d?(?:,\d\d)+,\d{3})(?:\.(\d+))?$/,
};

/**
 * Reads the number with the given decimal mark, and returns it in a form such as `-1234.5`, without leading or trailing
 * zeros. Returns undefined if the digits are not valid with this mark.
 */
export function toDecimal(
  { sign, digits }: NumberText,
  mark: DecimalMark,
): string | undefined {
  const [, integerPart, fraction = ""] = DIGIT_PATTERNS[mark].exec(digits) ?? [];
  if (integerPart === undefined) return undefined;
  const decimalPlaces = fraction.slice(
    0,
    [...fraction].findLastIndex((digit) => digit !== "0") + 1,
  );
  const value = `${BigInt(integerPart.replace(/\D/g, ""))}${decimalPlaces && `.${decimalPlaces}`}`;
  return value === "0" ? value : sign + value;
}

/**
 * Returns the decimal mark if the number is valid with only one of the two marks. For example, `85,32` must have a
 * decimal comma, but `1.234` could have either, and gives undefined.
 */
export function detectDecimalMark(numberText: NumberText): DecimalMark | undefined {
  const [valueWithComma, valueWithPoint] = [
    toDecimal(numberText, "comma"),
    toDecimal(numberText, "point"),
  ];
  if ((valueWithComma === undefined) === (valueWithPoint === undefined)) return undefined;
  return valueWithComma === undefined ? "point" : "comma";
}

export const countDecimalPlaces = (decimal: string): number =>
  decimal.split(".")[1]?.length ?? 0;

/**
 * Shifts the decimal point to the right by `decimalPlaces`, so `85.32` with two places becomes 8532. Returns undefined
 * if a fraction remains, or if the result is not a safe integer.
 */
export function scaleToInteger(
  decimal: string,
  decimalPlaces: number,
): number | undefined {
  const [integerPart = "", fraction = ""] = decimal.split(".");
  const value = Number(integerPart + fraction.padEnd(decimalPlaces, "0"));
  return fraction.length <= decimalPlaces && Number.isSafeInteger(value)
    ? value
    : undefined;
}
