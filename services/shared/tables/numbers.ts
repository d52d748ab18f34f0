/** Reads numbers as people write them: `1.234,50 €`, `(250.00)`, `85,32/1000`. No value passes through a float. */
import { latinDigits } from "../text/fold.ts";
import type { DecimalMark } from "./conventions.ts";

export interface Written {
  sign: "" | "-";
  /** With the marks between them. */
  digits: string;
  /** What stands before or after the number, in lower case: `€`, `m2`, `/1000`. */
  unit: string;
  /** It was written with an exponent, and lacks digits that a spreadsheet may have cut off. */
  isRounded?: true;
}

const MAX_LENGTH = 60;
const NUMBER = /^([^\d.,]*)([.,]?\d(?:[\d.,' ]*\d)?)(\D.*)?$/s;
/** The currency may stand inside or outside. */
const IN_BRACKETS = /^[^\d()]*\([^\d()]*\d[^()]*\)[^\d()]*$/;
const MINUS = /[-\u2010-\u2015\u2212]/g;

const EXPONENT = /^([-+]?)(\d)(?:([.,])(\d+))?e([-+]?\d\d?)$/i;

/** Spreadsheets round to `1.23E+03` or `1.23457E+11`. Only a program that drops needless zeros writes `2.5E+3`. */
function withoutExponent(text: string): Written {
  const [, sign, first = "", mark = ".", rest = "", exponent] = EXPONENT.exec(text) ?? [];
  const shift = Number(exponent);
  const all = ("0".repeat(Math.max(0, -shift)) + first + rest).padEnd(shift + 1, "0");
  const point = Math.max(0, shift) + 1;
  const [whole, fraction] = [all.slice(0, point), all.slice(point)];
  return {
    sign: sign === "-" ? "-" : "",
    // Three places could be taken for thousands.
    digits: fraction ? whole + mark + fraction.padEnd(4, "0") : whole,
    unit: "",
    ...(rest.length > 1 && rest.length < shift && { isRounded: true }),
  };
}

/** @returns undefined if it is no number */
export function writtenOf(text: string): Written | undefined {
  if (text.length > MAX_LENGTH) return undefined;
  const plain = latinDigits(text.normalize("NFKC"))
    .replace(MINUS, "-")
    .replaceAll("’", "'")
    // 250,- is a round amount, not a negative one.
    .replace(/(?<=\d)[.,]-{1,2}/, "");
  if (EXPONENT.test(plain)) return withoutExponent(plain);
  const inBrackets = IN_BRACKETS.test(plain);
  const [, before = "", digits, after = ""] =
    NUMBER.exec(inBrackets ? plain.replace(/[()]/g, "") : plain) ?? [];
  if (!digits) return undefined;
  const around = before + after;
  const minuses = around.split("-").length - 1 + Number(inBrackets);
  if (minuses > 1) return undefined;
  const unit = around.replace(/[-+\s]/g, "").toLowerCase();
  return { sign: minuses === 1 ? "-" : "", digits, unit };
}

/** Thousands are groups of three digits; in India, of two before the last three. */
const FORMS: Readonly<Record<DecimalMark, RegExp>> = {
  comma: /^(\d*|[1-9]\d{0,2}(?:[.' ]\d{3})+)(?:,(\d+))?$/,
  point: /^(\d*|[1-9]\d{0,2}(?:[,' ]\d{3})+|[1-9]\d?(?:,\d\d)+,\d{3})(?:\.(\d+))?$/,
};

/** @returns `-1234.5`, without needless zeros; undefined if the number can't have this mark */
export function decimalOf(
  { sign, digits }: Written,
  mark: DecimalMark,
): string | undefined {
  const [, whole, fraction = ""] = FORMS[mark].exec(digits) ?? [];
  if (whole === undefined) return undefined;
  const places = fraction.slice(0, [...fraction].findLastIndex((one) => one !== "0") + 1);
  const value = `${BigInt(whole.replace(/\D/g, ""))}${places && `.${places}`}`;
  return value === "0" ? value : sign + value;
}

/** The mark that this number proves: `85,32` has a decimal comma, `1.234` could have either. */
export function markOf(written: Written): DecimalMark | undefined {
  const [comma, point] = [decimalOf(written, "comma"), decimalOf(written, "point")];
  if ((comma === undefined) === (point === undefined)) return undefined;
  return comma === undefined ? "point" : "comma";
}

export const placesOf = (decimal: string): number => decimal.split(".")[1]?.length ?? 0;

/** `85.32` by two places is 8532. undefined if a fraction remains, or the result is too large to be exact. */
export function shifted(decimal: string, places: number): number | undefined {
  const [whole = "", fraction = ""] = decimal.split(".");
  const value = Number(whole + fraction.padEnd(places, "0"));
  return fraction.length <= places && Number.isSafeInteger(value) ? value : undefined;
}
