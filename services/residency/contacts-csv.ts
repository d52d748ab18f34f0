/** Converts CSV files from spreadsheet programs to rows of a contact list. */
import { CsvError, parse } from "csv-parse/sync";
import { type AppError, InvalidInputError } from "#backbone/basics";
import { nameKey } from "#shared/text/name-key";
import { COLUMNS, type Column, type PlacedRow } from "./list-rows.ts";

const DELIMITERS = [",", ";", "\t"];
/** Excel's line that specifies the delimiter. */
const SEPARATOR_LINE = /^\uFEFF?sep=(.)(\r\n|\n|\r)/i;

interface Csv {
  text: string;
  delimiter: string;
  /** Number of lines before the text. */
  skipped: number;
}

/** Uses the delimiter specified by the file, or the most frequent one in its first non-empty line. */
function open(csv: string): Csv {
  const named = SEPARATOR_LINE.exec(csv);
  if (named)
    return {
      text: csv.slice(named[0].length),
      delimiter: named[1] as string,
      skipped: 1,
    };
  const header = csv.split(/\r\n|\n|\r/).find((line) => line.trim() !== "") ?? "";
  const count = (delimiter: string): number => header.split(delimiter).length;
  const delimiter = DELIMITERS.reduce((best, next) =>
    count(next) > count(best) ? next : best,
  );
  return { text: csv, delimiter, skipped: 0 };
}

/** Makes `E-Mail` and `email` equal. */
const wordOf = (name: string): string => nameKey(name).replace(/[^\p{L}\p{N}]/gu, "");

/** Accepted column names in the supported languages. */
const WORDS: Readonly<Record<Column, string>> = {
  unit: "unit flat apartment wohnung einheit квартира",
  floor: "floor etage stockwerk поверх",
  share: "share anteil miteigentumsanteil mea частка",
  name: "name person bewohner імя мешканець",
  email: "email mail emailadresse пошта електроннапошта",
  phone: "phone telephone telefon mobile handy телефон",
  relation: "relation verhältnis відношення",
  from: "from von einzug movein від заселення",
  to: "to bis auszug moveout до виселення",
};
const COLUMN_OF = new Map(
  COLUMNS.flatMap((column) =>
    WORDS[column].split(" ").map((word) => [wordOf(word), column] as const),
  ),
);

/**
 * Unknown columns are ignored. If there are two columns `name` and no other unit column, the first contains the unit.
 */
function columnsOf(header: readonly string[]): (Column | false)[] {
  const columns = header.map((name) => COLUMN_OF.get(wordOf(name)) ?? false);
  const first = columns.indexOf("name");
  if (!columns.includes("unit") && columns.lastIndexOf("name") > first)
    columns[first] = "unit";
  return columns;
}

interface Line {
  record: string[];
  info: { lines: number };
}

/** Several columns may mean the same, such as `Telefon` and `Handy`: the first with a value counts. */
function rowOf(cells: readonly string[], columns: readonly (Column | false)[]) {
  const row: Record<string, string> = {};
  for (const [at, cell] of cells.entries()) {
    const column = columns[at];
    if (column) row[column] ||= cell;
  }
  return row as PlacedRow["row"];
}

/**
 * The first line names the columns, in any order and case. Supports commas, semicolons and tabs, and quotes as in RFC
 * 4180. @throws InvalidInputError for invalid CSV and missing required columns
 */
export function readCsv(csv: string, required: readonly Column[]): PlacedRow[] {
  const { text, delimiter, skipped } = open(csv);
  try {
    const [header, ...lines] = parse(text, {
      bom: true,
      delimiter,
      info: true,
      relax_column_count: true,
      skip_empty_lines: true,
      skip_records_with_empty_values: true,
      trim: true,
    }) as unknown as Line[];
    const columns = columnsOf(header?.record ?? []);
    const missing =
      lines.length === 0
        ? required
        : required.filter((column) => !columns.includes(column));
    if (lines.length === 0 || missing.length > 0) throw missingColumns(required, missing);
    const shifted = lines.filter(({ record }) =>
      record.slice(columns.length).some((cell) => cell !== ""),
    );
    if (shifted.length > 0)
      throw tooManyCells(shifted.map(({ info }) => info.lines + skipped));
    return lines.map(({ record, info }) => ({
      place: `line ${info.lines + skipped}`,
      row: rowOf(record, columns),
    }));
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    const { lines = 1 } = error as { lines?: number };
    const message = error.message.split(":")[0]?.toLowerCase() ?? "is not valid CSV";
    const path = `line ${lines + skipped}`;
    throw new InvalidInputError(`Line ${lines + skipped} is not valid CSV: ${message}.`, {
      errors: [{ path, message }],
    });
  }
}

/** In these lines, a name such as `Smith, John` would lose its end or push the other cells aside. */
function tooManyCells(lines: readonly number[]): AppError {
  const message =
    "has more cells than the first line; put text that contains the separator in quotes";
  return new InvalidInputError(`Line ${lines[0]} ${message}.`, {
    errors: lines.map((line) => ({ path: `line ${line}`, message })),
  });
}

const missingColumns = (
  required: readonly string[],
  missing: readonly string[],
): AppError =>
  new InvalidInputError(
    `The first line must contain the column${required.length > 1 ? "s" : ""} ${required.join(" and ")}, followed by rows.`,
    {
      errors: missing.map((column) => ({
        path: `line 1, column ${column}`,
        message: "is missing",
      })),
    },
  );
