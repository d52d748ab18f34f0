/**
 * Reads the CSV and .xlsx tables that people upload, for all imports (see docs/developers/spreadsheets.md). Call it in
 * a worker thread, because a large file would block the event loop.
 */

import {
  type AppError,
  excerpt,
  type FieldError,
  InvalidInputError,
} from "#backbone/basics";
import { loadPhoneParser } from "../formats/phone.ts";
import { TooMuchWorkError } from "../workers/errors.ts";
import {
  type CellOptions,
  type CellReader,
  createCellReader,
  isBlankMarker,
} from "./cells.ts";
import type { CellResult, CellValues, ColumnDef, Columns } from "./columns.ts";
import type { FindingCode } from "./finding-codes.ts";
import { CELL_IS_NUMBER, createFinding, type Finding, toLeftOut } from "./findings.ts";
import { type Cell, type Line, toColumnLetter } from "./grid.ts";
import { type Header, HeaderFinder } from "./header.ts";
import type { Layout } from "./layout.ts";
import { TABLE_LIMITS } from "./limits.ts";
import {
  describeUnreadMoney,
  findUnreadMoneyColumns,
  type MoneyRule,
} from "./money-columns.ts";
import { createNonDataDetector } from "./non-data-lines.ts";
import { type OpenedTable, openTable } from "./open.ts";
import type { LeftOut, TableOptions, TableReport } from "./schemas.ts";

export interface TableDef<C extends Columns> {
  columns: C;
  /** The fields that must have a column in the file. The import itself checks whether their cells may be blank. */
  required: readonly (keyof C & string)[];
  /** The current time, which decides the century of a two-digit year, as in `1.4.21`. */
  now: Date;
  /** The currency of the amounts. It is required if any field has the type `amount`. */
  currency?: string;
  /**
   * Names the fields that hold amounts. If the file has further columns that look like money, the user must then say
   * which column to import. Set it for every table with amounts.
   */
  money?: MoneyRule;
  /**
   * The layouts (headings and column mappings) of the files that the building has imported before, with the newest
   * first.
   */
  layouts?: readonly Layout[] | undefined;
  /** The maximum number of lines with content. */
  maxLines?: number;
  /**
   * Accepts CSV rows that have more cells than the header, instead of rejecting the file. The import must then check
   * each row's `extraCells` itself.
   */
  allowsLongRows?: boolean;
}

export interface Row<C extends Columns> {
  line: number;
  /** The parsed values, by field. A field is absent if its cell is blank or invalid. */
  values: { -readonly [K in keyof C]?: CellValues[C[K]["type"]] };
  faults?: Partial<Record<keyof C, Finding>>;
  /**
   * The number of cells that the row has beyond the header's last column. If the last column's field has the option
   * `joinsValues`, the texts of these cells are appended to that field's value.
   */
  extraCells?: number;
}

export interface Table<C extends Columns> {
  rows: Row<C>[];
  report: TableReport;
  layout: Layout;
  /** The sheets, lines and cells that were skipped without being errors, each with its reason. */
  leftOut: LeftOut[];
  /** All raw lines of the table, for imports that need text above the header or in columns that are not read. */
  lines: Line[];
  /**
   * Returns a parser for cells outside of the data rows, such as a balance above the header.
   * @param examples the cells from which ambiguous conventions, such as the decimal mark, are inferred
   */
  createReader<T extends keyof CellValues>(
    type: T,
    examples: readonly Cell[],
  ): CellReader<CellValues[T]>;
}

export const TOO_MANY_CELLS = createFinding(
  "TOO_MANY_CELLS",
  "has more cells than the first line; put text that contains the separator in quotes",
);

/**
 * Reads an uploaded CSV or .xlsx file, finds its columns, and parses its rows.
 * @throws InvalidInputError if the file as a whole is wrong or ambiguous
 * @throws MalformedBodyError if the file can't be opened
 * @throws TooMuchWorkError if the file exceeds a limit
 */
export async function readTable<C extends Columns>(
  file: string | Buffer,
  {
    columns,
    required,
    now,
    currency,
    money,
    layouts,
    allowsLongRows,
    maxLines = TABLE_LIMITS.maxLines,
  }: TableDef<C>,
  options: TableOptions = {},
): Promise<Table<C>> {
  const finder = new HeaderFinder(columns, required, options, layouts, currency);
  const openedTable = await openTable(file, finder, options, maxLines);
  const { header, lines, leftOut, delimiter } = openedTable;
  const linesBelowHeader = lines.filter(({ line }) => line > header.line);
  const missingFields =
    linesBelowHeader.length === 0 ? required : finder.listMissingFields(header);
  // Builds the report of the file's columns that is sent with an error, so that an app can let the user map the
  // columns.
  const getReport = (): TableReport => {
    const report = buildReport(openedTable, linesBelowHeader, options.country);
    const hasAmbiguousAmounts =
      money && findUnreadMoneyColumns(header, linesBelowHeader, money).length > 0;
    return hasAmbiguousAmounts ? clearAmountGuess(report, money, []) : report;
  };
  throwIfErrors(header.errors, getReport);
  if (missingFields.length > 0)
    throw createMissingColumnsError(header, required, missingFields, getReport());
  const requiredColumns = required.flatMap(
    (name) => header.columnsByField.get(name) ?? [],
  );
  const findSkipReason = createNonDataDetector(header, requiredColumns, linesBelowHeader);
  for (const { line } of lines)
    if (line < header.line)
      leftOut.push(
        toLeftOut(
          `line ${line}`,
          createFinding("ABOVE_HEADER", "stands above the header"),
        ),
      );
  const data = linesBelowHeader.filter(({ line }, index) => {
    const reason = findSkipReason(index);
    if (reason) leftOut.push(toLeftOut(`line ${line}`, reason));
    return !reason;
  });
  const report = buildReport(openedTable, data, options.country);
  if (money) rejectUnreadMoney(header, data, money, report);
  const parsePhone = await loadPhoneParser(options.country);
  const cellOptions = { ...options, now, currency, delimiter, parsePhone };
  const rows = parseRows(data, header, columns, cellOptions, leftOut);
  // Rows with more cells than the header are rejected, because they usually contain an unquoted delimiter. A name such
  // as `Smith, John` would then lose its end, or shift the following cells.
  const longRows = allowsLongRows ? [] : rows.filter(({ extraCells }) => extraCells);
  throwIfErrors(
    longRows.map(({ line }) => ({ path: `line ${line}`, ...TOO_MANY_CELLS })),
    getReport,
  );
  return {
    rows,
    report,
    layout: header.layout,
    leftOut,
    lines,
    createReader: (type, examples) => createCellReader(type, examples, cellOptions),
  };
}

function parseRows<C extends Columns>(
  lines: readonly Line[],
  { columnsByField, cells: { length: width } }: Header,
  columns: C,
  cellOptions: CellOptions,
  leftOut: LeftOut[],
): Row<C>[] {
  const readers = [...columnsByField].flatMap(([name, columnIndexes]) =>
    columnIndexes.map((columnIndex) => {
      const column = lines.flatMap(({ cells }) => cells[columnIndex] ?? []);
      const { type = "text", keepsDash, isName } = columns[name] ?? {};
      const dashIsValue = keepsDash && !column.some(({ text }) => /\p{L}/u.test(text));
      const read = createCellReader(type, column, cellOptions);
      return {
        name,
        at: columnIndex,
        hasSigns: dashIsValue,
        read: (cell: Cell) =>
          isName && cell.isScientific ? { fault: CELL_IS_NUMBER } : read(cell),
      };
    }),
  );
  const joinedLastColumn = readers.find(
    ({ name, at: columnIndex }) =>
      columnIndex === width - 1 && columns[name]?.joinsValues,
  );
  const addExtraCells = (row: Row<Columns>, extraCells: Line["cells"]): void => {
    if (extraCells.some(Boolean)) row.extraCells = extraCells.length;
    for (const cell of extraCells)
      if (cell && joinedLastColumn)
        addToRow(
          row,
          joinedLastColumn.name,
          joinedLastColumn.read(cell),
          columns[joinedLastColumn.name],
        );
  };
  return lines.map(({ line, cells }) => {
    const row: Row<Columns> = { line, values: {} };
    for (const { name, at: columnIndex, hasSigns: dashIsValue, read } of readers) {
      const cell = cells[columnIndex];
      const reason =
        cell &&
        (dashIsValue || !isBlankMarker(cell)) &&
        addToRow(row, name, read(cell), columns[name]);
      if (reason)
        leftOut.push(
          toLeftOut(`line ${line}, column ${toColumnLetter(columnIndex)}`, reason),
        );
    }
    if (cellOptions.delimiter && width > 0) addExtraCells(row, cells.slice(width));
    return row as Row<C>;
  });
}

export const hasSecondValue = (leftOut: readonly LeftOut[], name: string): boolean =>
  leftOut.some(({ code, values }) => code === "SECOND_VALUE" && values?.column === name);

const createSecondValueFinding = (name: string): Finding =>
  createFinding("SECOND_VALUE", `is a second value for ${name}`, { column: name });

/** Adds a cell's value or error to the row. Returns the reason if the cell is skipped instead. */
function addToRow(
  row: Row<Columns>,
  name: string,
  result: CellResult<string | number>,
  { joinsValues, dispensable }: Partial<ColumnDef> = {},
): Finding | undefined {
  if ("leftOut" in result) return result.leftOut;
  if (dispensable && "fault" in result) return result.fault;
  if (joinsValues && name in row.values && "value" in result) {
    row.values[name] = `${row.values[name]} ${result.value}`;
    return undefined;
  }
  if (name in row.values || row.faults?.[name])
    return "value" in result && result.value === row.values[name]
      ? undefined
      : createSecondValueFinding(name);
  if ("value" in result) row.values[name] = result.value;
  else row.faults = { ...row.faults, [name]: result.fault };
  return undefined;
}

function buildReport(
  { format, encoding, sheet, header }: OpenedTable,
  data: readonly Line[],
  country: string | undefined,
): TableReport {
  const fieldByColumn = new Map(
    [...header.columnsByField].flatMap(([name, columnIndexes]) =>
      columnIndexes.map((columnIndex) => [columnIndex, name] as const),
    ),
  );
  const usedColumns = new Set(fieldByColumn.keys());
  for (const { cells } of [header, ...data])
    for (const [columnIndex, cell] of cells.entries())
      if (cell) usedColumns.add(columnIndex);
  if (usedColumns.size > TABLE_LIMITS.maxColumns)
    throw new TooMuchWorkError(`${TABLE_LIMITS.maxColumns} columns`);
  const columns = [...usedColumns]
    .sort((a, b) => a - b)
    .map((columnIndex) => {
      const heading = excerpt(header.cells[columnIndex]?.text ?? "", 100);
      const readAs = fieldByColumn.get(columnIndex) ?? null;
      const reason =
        header.skipReasons.get(columnIndex) ??
        (heading
          ? createFinding("HEADING_UNKNOWN", "its heading is not known")
          : createFinding("HEADING_MISSING", "it has no heading"));
      return {
        column: toColumnLetter(columnIndex),
        heading,
        readAs,
        reason: readAs ? null : reason.message,
        ...(!readAs && { code: reason.code }),
        samples: listSamples(data, columnIndex),
      };
    });
  return {
    format,
    encoding,
    sheet,
    country: country ?? null,
    headerLine: header.line,
    columns,
  };
}

const MAX_SAMPLES = 3;

function listSamples(data: readonly Line[], columnIndex: number): string[] {
  const texts = data
    .slice(0, TABLE_LIMITS.headLines)
    .flatMap(({ cells }) => cells[columnIndex]?.text || []);
  return [...new Set(texts)].slice(0, MAX_SAMPLES).map((text) => excerpt(text, 40));
}

function throwIfErrors(
  errors: readonly FieldError[],
  getReport: () => TableReport,
): void {
  const [firstError] = errors;
  if (firstError)
    throw new InvalidInputError(
      `${firstError.path.replace(/^line/, "Line")} ${firstError.message}.`,
      {
        errors: errors.slice(0, TABLE_LIMITS.maxTold),
        table: getReport(),
      },
    );
}

/**
 * Returns a copy of the report in which every column that may hold the amounts is marked as not chosen. An app
 * preselects the report's columns and sends them back as the user's choice, so a mere guess would otherwise count as
 * confirmed.
 */
const clearAmountGuess = (
  report: TableReport,
  { names }: MoneyRule,
  candidateColumns: readonly string[],
): TableReport => ({
  ...report,
  columns: report.columns.map((column) =>
    candidateColumns.includes(column.column) || names.includes(column.readAs ?? "")
      ? {
          ...column,
          readAs: null,
          code: "COLUMN_UNCHOSEN" satisfies FindingCode,
          reason: "it may hold the amounts",
        }
      : column,
  ),
});

function rejectUnreadMoney(
  header: Header,
  data: readonly Line[],
  rule: MoneyRule,
  report: TableReport,
): void {
  const unreadColumns = findUnreadMoneyColumns(header, data, rule);
  if (unreadColumns.length > 0)
    throwIfErrors(
      [
        {
          path: `line ${header.line}`,
          ...describeUnreadMoney(header, unreadColumns, rule),
        },
      ],
      () => clearAmountGuess(report, rule, unreadColumns.map(toColumnLetter)),
    );
}

function createMissingColumnsError(
  { line, cells }: Header,
  required: readonly string[],
  missingFields: readonly string[],
  table: TableReport,
): AppError {
  const headings = excerpt(cells.flatMap((cell) => cell?.text ?? []).join(", "), 300);
  const hint =
    headings &&
    ` Line ${line} has: ${headings}. Other headings are named like this: columns=${missingFields[0]}:A.`;
  return new InvalidInputError(
    `The table must have a header with the column${required.length > 1 ? "s" : ""} ${required.join(" and ")}, followed by rows.${hint}`,
    {
      errors: missingFields.map((name) => ({
        path: `line ${line}, column ${name}`,
        ...createFinding("COLUMN_MISSING", "is missing"),
      })),
      table,
    },
  );
}
