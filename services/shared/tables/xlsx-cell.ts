/** Converts the raw content of a cell in an .xlsx file to the text and value that the user sees in the cell. */

import { format, getFormatDateInfo, getFormatInfo, round } from "numfmt";
import { createFinding } from "./findings.ts";
import { type Cell, trimInvisible } from "./grid.ts";

export interface RawCell {
  type: string;
  /** The cell's raw value. It is absent for a blank cell, and for a formula that was never calculated. */
  value?: string;
  /** The text that is stored in the cell itself. Some programs write it in addition to `value`. */
  inlineText?: string;
  isFormula?: true;
  /** The cell's number format, such as `dd.mm.yyyy`. */
  numberFormat: string;
}

/** The number of days between the two epochs from which workbooks count dates: 1900, and 1904 on Macs. */
const MAC_EPOCH_OFFSET_DAYS = 1_462;
/**
 * A number with more decimal places than this is assumed to be the result of a formula. If its cell has a fixed number
 * format, it is rounded to the displayed places.
 */
const MAX_TYPED_DECIMALS = 6;
/** The largest floating-point error of a sum or difference of amounts below ten million. */
const MAX_NOISE = 1e-8;
const FORMAT_OPTIONS = { throws: false, nbsp: false };

export function convertCell(rawCell: RawCell, is1904: boolean): Cell | undefined {
  const { value = "", inlineText, isFormula } = rawCell;
  const type = inlineText ? "inlineStr" : rawCell.type;
  const text = trimInvisible(unescapeText(inlineText || value));
  if (isFormula && text === "" && type !== "str")
    return {
      text: "=",
      fault: createFinding(
        "CELL_ERROR",
        "is a formula without a result; open the file and save it again",
      ),
    };
  if (text === "") return undefined;
  if (type === "e")
    return {
      text,
      fault: createFinding("CELL_ERROR", `contains the error ${text.slice(0, 20)}`),
    };
  if (type === "d") return { text, day: text.slice(0, 10) };
  if (type === "b") return { text: text === "1" ? "TRUE" : "FALSE" };
  const number = Number(text);
  return type === "n" && Number.isFinite(number)
    ? convertNumberCell(number, rawCell, is1904)
    : { text };
}

/** Decodes the escapes with which .xlsx files store control characters, such as `_x000D_`. */
const unescapeText = (text: string): string =>
  text.replace(/_x([0-9A-F]{4})_/g, (_, code) =>
    String.fromCharCode(Number.parseInt(code, 16)),
  );

/**
 * Removes floating-point noise. Rounding to the 15 digits of spreadsheet programs is not enough after a subtraction:
 * 2750.35 - 2710.15 is stored as 40.1999999999998.
 */
function removeNoise(value: number): number {
  const shortValue = Number(value.toFixed(4));
  return Math.abs(value - shortValue) < MAX_NOISE
    ? shortValue
    : Number(value.toPrecision(15));
}

function convertNumberCell(
  value: number,
  { numberFormat, isFormula }: RawCell,
  is1904: boolean,
): Cell {
  const { type, isDate, isPercent, maxDecimals } = getFormatInfo(numberFormat);
  if (isDate && getFormatDateInfo(numberFormat).type !== "time") {
    const day = format(
      "yyyy-mm-dd",
      value + (is1904 ? MAC_EPOCH_OFFSET_DAYS : 0),
      FORMAT_OPTIONS,
    );
    return { text: day, day };
  }
  const preciseValue = removeNoise(isPercent ? value * 100 : value);
  const hasFixedDecimals = ["number", "grouped", "percent", "currency"].includes(type);
  const isLong = preciseValue !== Number(preciseValue.toFixed(MAX_TYPED_DECIMALS));
  const exact = String(preciseValue);
  const shown = round(preciseValue, maxDecimals).toFixed(maxDecimals);
  const number = hasFixedDecimals && isLong ? shown : exact;
  // The text uses the cell's number format where that format matters. For example, the flat 007 is stored as 7, and
  // only its format has the zeros.
  const usesDisplayFormat = type === "number" || isPercent || isDate;
  return {
    text: usesDisplayFormat
      ? trimInvisible(format(numberFormat, value, FORMAT_OPTIONS))
      : number,
    number,
    ...(type === "scientific" && { isScientific: true }),
    ...(hasFixedDecimals && (isFormula || isLong) && { calculated: { exact, shown } }),
  };
}
