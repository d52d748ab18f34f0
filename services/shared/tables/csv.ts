/** Splits CSV into cells. */

import { CsvError, type Options, parse } from "csv-parse/sync";
import { InvalidInputError } from "#backbone/basics";
import { finding } from "./findings.ts";
import { type Cell, type Line, withoutEdges } from "./grid.ts";
import { TABLE_LIMITS } from "./limits.ts";

const DELIMITERS = [",", ";", "\t", "|"];
/** Excel's line that names the delimiter. */
const SEPARATOR_LINE = /^"?sep=(.)"?\n/i;
/** Exports write `'+49 30` and `="007"`, so that spreadsheet programs leave the text alone. */
const TEXT_MARK = /^'(?=[=+@-])/;
const TEXT_FORMULA = /^="([^"]*)"$/;
/** What spreadsheet programs write for a formula that has failed. */
const FAILED =
  /^#(N\/A|NV|REF!|BEZUG!|VALUE!|WERT!|NAME\?|DIV\/0!|NUM!|ZAHL!|Н\/Д|ЗНАЧ!|#{2,})$/;

const CONTENT = /[^\s,;|][^\r\n]*/g;

/** Those with content, without the cost of splitting them. Spreadsheet programs may add a million that have only delimiters. */
export function countLines(text: string): number {
  let count = 0;
  while (CONTENT.test(text)) count++;
  return count;
}

export interface Csv {
  delimiter: string;
  /** The first lines, without those that can't be split. */
  head: Line[];
  /** @throws InvalidInputError */
  lines(): Line[];
}

/** @returns the file as split by each delimiter that it may have */
export function readingsOf(sent: string): Csv[] {
  // One file may have several kinds of line ends.
  const whole = sent.replace(/^\uFEFF/, "").replace(/\r\n?/g, "\n");
  const named = SEPARATOR_LINE.exec(whole)?.[1];
  const text = named ? whole.replace(SEPARATOR_LINE, "\n") : whole;
  return (named ? [named] : DELIMITERS).map((delimiter) => ({
    delimiter,
    head: split(text, {
      delimiter,
      to: TABLE_LIMITS.headLines,
      relax_quotes: true,
      skip_records_with_error: true,
    }),
    lines: () => linesOf(text, { delimiter }),
  }));
}

function linesOf(text: string, options: Options): Line[] {
  try {
    return split(text, options);
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    // As in Ann "Anni" Lee. Relaxing from the start would let a quote that is never closed swallow lines.
    if (error.code === "INVALID_OPENING_QUOTE" && !options.relax_quotes)
      return linesOf(text, { ...options, relax_quotes: true });
    const { lines = 1 } = error as { lines?: number };
    const message = error.message.split(":")[0]?.toLowerCase() ?? "is not valid CSV";
    throw new InvalidInputError(`Line ${lines} is not valid CSV: ${message}.`, {
      errors: [{ path: `line ${lines}`, ...finding("CSV_INVALID", message) }],
    });
  }
}

function split(text: string, options: Options): Line[] {
  const lines: Line[] = [];
  parse(text, {
    ...options,
    record_delimiter: "\n",
    relax_column_count: true,
    skip_empty_lines: true,
    skip_records_with_empty_values: true,
    trim: true,
    on_record: (record: string[], { lines: line }) => {
      const cells = record.map(cellOf);
      if (cells.some(Boolean)) lines.push({ line, cells });
      return [];
    },
  });
  return lines;
}

function cellOf(written: string): Cell | undefined {
  const text = withoutEdges(written).replace(TEXT_FORMULA, "$1").replace(TEXT_MARK, "");
  if (text === "") return undefined;
  return FAILED.test(text)
    ? { text, fault: finding("CELL_ERROR", `contains the error ${text}`) }
    : { text };
}
