/** The cells of a file, before anything is known about their meaning. */

import { type AppError, createTrimmer, InvalidInputError } from "#backbone/basics";
import type { Finding } from "./findings.ts";

export interface Cell {
  /** As the person sees it. */
  text: string;
  /** Workbooks store numbers and dates independently of any country: `1234.5`, `2026-03-31`. */
  number?: string;
  day?: string;
  /** It has no value that could be read. */
  fault?: Finding;
  /** It repeats the cell above, with which it is merged. */
  merged?: true;
}

export interface Line {
  /** As an editor or a spreadsheet program counts, from 1. */
  line: number;
  /** Blank cells are absent. */
  cells: (Cell | undefined)[];
}

/** Removes spaces and invisible characters from copied text. */
export const withoutEdges = createTrimmer("\\s\\p{Cf}");

export const filledOf = ({ cells }: Line): Cell[] =>
  cells.filter((cell) => cell !== undefined);

/** 0 is `A`, 26 is `AA`. */
export const letterOf = (at: number): string =>
  (at >= 26 ? letterOf(Math.floor(at / 26) - 1) : "") +
  String.fromCharCode(65 + (at % 26));

export const indexOfLetter = (letters: string): number =>
  [...letters].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0) - 1;

/** Asks the sender to give or correct an option. */
export const optionFault = (option: string, fault: Finding): AppError =>
  new InvalidInputError(`The input is invalid: /${option} ${fault.message}.`, {
    errors: [{ path: `/${option}`, ...fault }],
  });
