/** Converts what a workbook stores in a cell to what the person sees in it. */

import { format, getFormatDateInfo, getFormatInfo } from "numfmt";
import { finding } from "./findings.ts";
import { type Cell, withoutEdges } from "./grid.ts";

export interface Stored {
  type: string;
  /** Absent for a blank cell, and for a formula that was never calculated. */
  value?: string;
  isFormula?: true;
  /** The number format, such as `dd.mm.yyyy`. */
  pattern: string;
}

/** Days between the two epochs of workbooks: 1900, and 1904 on Macs. */
const MAC_EPOCH = 1_462;
/** A number with more decimal places comes from a formula, and counts as it is shown. */
const TYPED_DECIMALS = 6;
const LENIENT = { throws: false, nbsp: false };

export function cellOf(stored: Stored, is1904: boolean): Cell | undefined {
  const { type, value = "", isFormula, pattern } = stored;
  const text = withoutEdges(unescaped(value));
  if (isFormula && text === "" && type !== "str")
    return {
      text: "=",
      fault: finding(
        "CELL_ERROR",
        "is a formula without a result; open the file and save it again",
      ),
    };
  if (text === "") return undefined;
  if (type === "e")
    return {
      text,
      fault: finding("CELL_ERROR", `contains the error ${text.slice(0, 20)}`),
    };
  if (type === "d") return { text, day: text.slice(0, 10) };
  if (type === "b") return { text: text === "1" ? "TRUE" : "FALSE" };
  const number = Number(text);
  return type === "n" && Number.isFinite(number)
    ? numberCell(number, pattern, is1904)
    : { text };
}

/** Control characters are stored as `_x000D_`. */
const unescaped = (text: string): string =>
  text.replace(/_x([0-9A-F]{4})_/g, (_, code) =>
    String.fromCharCode(Number.parseInt(code, 16)),
  );

function numberCell(value: number, pattern: string, is1904: boolean): Cell {
  const { type, isDate, isPercent, maxDecimals } = getFormatInfo(pattern);
  if (isDate && getFormatDateInfo(pattern).type !== "time") {
    const day = format("yyyy-mm-dd", value + (is1904 ? MAC_EPOCH : 0), LENIENT);
    return { text: day, day };
  }
  // Spreadsheet programs calculate with 15 digits.
  const exact = Number((isPercent ? value * 100 : value).toPrecision(15));
  const isFixed = ["number", "grouped", "percent", "currency"].includes(type);
  const isTyped = exact === Number(exact.toFixed(TYPED_DECIMALS));
  const number = isFixed && !isTyped ? exact.toFixed(maxDecimals) : String(exact);
  // The format holds the zeros of flat 007.
  const isShown = type === "number" || isPercent || isDate;
  return {
    text: isShown ? withoutEdges(format(pattern, value, LENIENT)) : number,
    number,
  };
}
