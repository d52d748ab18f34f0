/** The raw lines and cells of an uploaded table, before its header is found and its values are parsed. */

import { type AppError, createTrimmer, InvalidInputError } from "#backbone/basics";
import type { Finding } from "./findings.ts";

export interface Cell {
  /** The cell's text. For a date or number in an .xlsx file, it may differ from what a spreadsheet program displays. */
  text: string;
  /** The value of a numeric cell in an .xlsx file, such as `1234.5`. Its format doesn't depend on the country. */
  number?: string;
  /**
   * The value of a numeric cell before and after its format has rounded it, such as `206.1975` and `206.20`. It is set
   * only if the value was calculated, and the format has a fixed number of decimals.
   */
  calculated?: { exact: string; shown: string };
  /** Whether a numeric cell of an .xlsx file is displayed in scientific notation, such as `2.00E+01`. */
  isScientific?: true;
  /** The value of a date cell in an .xlsx file, such as `2026-03-31`. */
  day?: string;
  /** The error if the cell has no usable value, for example because its formula has failed. */
  fault?: Finding;
  /** Whether the cell is merged with the cell above it, and so only repeats that cell's value. */
  merged?: true;
}

export interface Line {
  /** The line's number as an editor or a spreadsheet program shows it, starting at 1. */
  line: number;
  /** The cells by column index. A blank cell is undefined. */
  cells: (Cell | undefined)[];
}

/** Removes spaces and invisible characters from both ends of a text, where copying and pasting often adds them. */
export const trimInvisible = createTrimmer("\\s\\p{Cf}");

export const listFilledCells = ({ cells }: Line): Cell[] =>
  cells.filter((cell) => cell !== undefined);

/** Returns whether an empty line lies between two rows. A CSV row with line breaks has the number of its last line. */
export function followsEmptyLine(row: Line, previousRow: Line): boolean {
  const texts = listFilledCells(row).map(({ text }) => text);
  return row.line - previousRow.line > texts.join().split("\n").length;
}

/** Converts a column's index to its letter in a spreadsheet, such as 0 to `A` and 26 to `AA`. */
export const toColumnLetter = (columnIndex: number): string =>
  (columnIndex >= 26 ? toColumnLetter(Math.floor(columnIndex / 26) - 1) : "") +
  String.fromCharCode(65 + (columnIndex % 26));

export const toColumnIndex = (letters: string): number =>
  [...letters].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0) - 1;

/** Returns the error that asks the user to provide or correct an import option, such as `encoding`. */
export const createOptionError = (option: string, finding: Finding): AppError =>
  new InvalidInputError(`The input is invalid: /${option} ${finding.message}.`, {
    errors: [{ path: `/${option}`, ...finding }],
  });
