/** Converts the raw content of a cell in an .xlsx file to the text and value that the user sees in the cell. */

import { format, getFormatDateInfo, getFormatInfo } from "numfmt";
import { createFinding } from "./findings.ts";
import { type Cell, trimInvisible } from "./grid.ts";

export interface RawCell {
  type: string;
  /** The cell's raw value. It is absent for a blank cell, and for a formula that was never calculated. */
  value?: string;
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
const FORMAT_OPTIONS = { throws: false, nbsp: false };

export function convertCell(rawCell: RawCell, is1904: boolean): Cell | undefined {
  const { type, value = "", isFormula, numberFormat } = rawCell;
  const text = trimInvisible(unescapeText(value));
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
    ? convertNumberCell(number, numberFormat, is1904)
    : { text };
}

/** Decodes the escapes with which .xlsx files store control characters, such as `_x000D_`. */
const unescapeText = (text: string): string =>
  text.replace(/_x([0-9A-F]{4})_/g, (_, code) =>
    String.fromCharCode(Number.parseInt(code, 16)),
  );

function convertNumberCell(value: number, numberFormat: string, is1904: boolean): Cell {
  const { type, isDate, isPercent, maxDecimals } = getFormatInfo(numberFormat);
  if (isDate && getFormatDateInfo(numberFormat).type !== "time") {
    const day = format(
      "yyyy-mm-dd",
      value + (is1904 ? MAC_EPOCH_OFFSET_DAYS : 0),
      FORMAT_OPTIONS,
    );
    return { text: day, day };
  }
  // The value is rounded to the 15 digits with which spreadsheet programs calculate, to remove floating-point noise.
  const preciseValue = Number((isPercent ? value * 100 : value).toPrecision(15));
  const hasFixedDecimals = ["number", "grouped", "percent", "currency"].includes(type);
  const wasTypedByHand =
    preciseValue === Number(preciseValue.toFixed(MAX_TYPED_DECIMALS));
  const number =
    hasFixedDecimals && !wasTypedByHand
      ? preciseValue.toFixed(maxDecimals)
      : String(preciseValue);
  // The text uses the cell's number format where that format matters. For example, the flat 007 is stored as 7, and
  // only its format has the zeros.
  const usesDisplayFormat = type === "number" || isPercent || isDate;
  return {
    text: usesDisplayFormat
      ? trimInvisible(format(numberFormat, value, FORMAT_OPTIONS))
      : number,
    number,
  };
}
