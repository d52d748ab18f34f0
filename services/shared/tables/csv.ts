/** Splits a CSV file into lines and cells. */

import { CsvError, type Options, parse } from "csv-parse/sync";
import { InvalidInputError } from "#backbone/basics";
import { createFinding } from "./findings.ts";
import { type Cell, type Line, trimInvisible } from "./grid.ts";
import { TABLE_LIMITS } from "./limits.ts";

const DELIMITERS = [",", ";", "\t", "|"];
/** Matches the first line with which Excel declares the delimiter, such as `sep=;`. */
const SEPARATOR_LINE = /^"?sep=(.)"?\n/i;
/**
 * Exports write `'+49 30` or `="007"` to keep spreadsheet programs from converting a text. These two patterns remove
 * such escaping.
 */
const TEXT_MARK = /^'(?=[=+@-])/;
const TEXT_FORMULA = /^="([^"]*)"$/;
/** Matches the error values that spreadsheet programs write for a failed formula, in English, German and Ukrainian. */
const FORMULA_ERROR =
  /^#(N\/A|NV|REF!|BEZUG!|VALUE!|WERT!|NAME\?|DIV\/0!|NUM!|ZAHL!|Н\/Д|ЗНАЧ!|#{2,})$/;

const LINE_WITH_CONTENT = /[^\s,;|][^\r\n]*/g;

/**
 * Counts the lines that have content, without parsing the file. Lines with nothing but delimiters don't count, because
 * spreadsheet programs may append a million of them.
 */
export function countLines(text: string): number {
  let count = 0;
  while (LINE_WITH_CONTENT.test(text)) count++;
  return count;
}

export interface CsvCandidate {
  delimiter: string;
  /** The first lines of the file, in which the header is searched for. Lines that are not valid CSV are skipped. */
  firstLines: Line[];
  /**
   * Parses the whole file with this delimiter.
   * @throws InvalidInputError if the file is not valid CSV
   */
  parseAllLines(): Line[];
}

/**
 * Returns one candidate for each delimiter that the file may use, so that the caller can choose the best. If the file
 * declares its delimiter, there is only one candidate.
 */
export function listCsvCandidates(content: string): CsvCandidate[] {
  // Line endings are normalised, because one file may mix several kinds.
  const normalizedText = content.replace(/^\uFEFF/, "").replace(/\r\n?/g, "\n");
  const declaredDelimiter = SEPARATOR_LINE.exec(normalizedText)?.[1];
  const text = declaredDelimiter
    ? normalizedText.replace(SEPARATOR_LINE, "\n")
    : normalizedText;
  return (declaredDelimiter ? [declaredDelimiter] : DELIMITERS).map((delimiter) => ({
    delimiter,
    firstLines: split(text, {
      delimiter,
      to: TABLE_LIMITS.headLines,
      relax_quotes: true,
      skip_records_with_error: true,
    }),
    parseAllLines: () => parseLines(text, { delimiter }),
  }));
}

function parseLines(text: string, options: Options): Line[] {
  try {
    return split(text, options);
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    // A quote inside an unquoted cell, as in Ann "Anni" Lee, needs relaxed parsing. That is only the second attempt,
    // because with relaxed parsing an unclosed quote could swallow the following lines without an error.
    if (error.code === "INVALID_OPENING_QUOTE" && !options.relax_quotes)
      return parseLines(text, { ...options, relax_quotes: true });
    const { lines = 1 } = error as { lines?: number };
    const message = error.message.split(":")[0]?.toLowerCase() ?? "is not valid CSV";
    throw new InvalidInputError(`Line ${lines} is not valid CSV: ${message}.`, {
      errors: [{ path: `line ${lines}`, ...createFinding("CSV_INVALID", message) }],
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
      const cells = record.map(toCell);
      if (cells.some(Boolean)) lines.push({ line, cells });
      return [];
    },
  });
  return lines;
}

function toCell(rawText: string): Cell | undefined {
  const text = trimInvisible(rawText).replace(TEXT_FORMULA, "$1").replace(TEXT_MARK, "");
  if (text === "") return undefined;
  return FORMULA_ERROR.test(text)
    ? { text, fault: createFinding("CELL_ERROR", `contains the error ${text}`) }
    : { text };
}
