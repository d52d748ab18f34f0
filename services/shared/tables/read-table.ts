/**
 * The one reader of the tables that people upload, as CSV or .xlsx (docs/developers/spreadsheets.md). It is heavy work: call it in
 * a worker thread.
 */

import {
  type AppError,
  excerpt,
  type FieldError,
  InvalidInputError,
} from "#backbone/basics";
import { phoneReader } from "../formats/phone.ts";
import { TooMuchWorkError } from "../workers/errors.ts";
import { isNothing, type ReadCell, readerOf, type Setting } from "./cells.ts";
import type { ColumnDef, Columns, Read, Values } from "./columns.ts";
import type { FindingCode } from "./finding-codes.ts";
import { type Finding, finding, toLeftOut } from "./findings.ts";
import { type Cell, type Line, letterOf } from "./grid.ts";
import { type Header, HeaderFinder } from "./header.ts";
import type { Layout } from "./layout.ts";
import { TABLE_LIMITS } from "./limits.ts";
import { askAboutMoney, findUnreadMoney, type MoneyRule } from "./money-columns.ts";
import { type Opened, openTable } from "./open.ts";
import { otherLines } from "./other-lines.ts";
import type { LeftOut, TableOptions, TableReport } from "./schemas.ts";

export interface TableDef<C extends Columns> {
  columns: C;
  /** The header must have them. Whether their cells may be blank is up to the import. */
  required: readonly (keyof C & string)[];
  /** Decides the century of `1.4.21`. */
  now: Date;
  /** Required for columns of the type `amount`. */
  currency?: string;
  /** Set it if the table has amounts. */
  money?: MoneyRule;
  /** Those that the building has imported before, the newest first. */
  layouts?: readonly Layout[] | undefined;
  /** Lines with content. */
  maxLines?: number;
  /** The import itself judges the rows of a CSV file that have more cells than the header. */
  allowsLongRows?: boolean;
}

export interface Row<C extends Columns> {
  line: number;
  /** Blank cells and those with a fault are absent. */
  values: { -readonly [K in keyof C]?: Values[C[K]["type"]] };
  faults?: Partial<Record<keyof C, Finding>>;
  /** How many cells it has beyond the header. They continue the last column, if that is `joined`. */
  extraCells?: number;
}

export interface Table<C extends Columns> {
  rows: Row<C>[];
  report: TableReport;
  layout: Layout;
  /** Sheets, lines and cells. */
  leftOut: LeftOut[];
  /** The whole file, for what stands above the header or in columns that are not read. */
  lines: Line[];
  /** For cells outside the rows. `examples` decide what a cell leaves open, such as the decimal mark. */
  createReader<T extends keyof Values>(
    type: T,
    examples: readonly Cell[],
  ): ReadCell<Values[T]>;
}

export const TOO_MANY_CELLS = finding(
  "TOO_MANY_CELLS",
  "has more cells than the first line; put text that contains the separator in quotes",
);

/** @throws InvalidInputError if the file as a whole is wrong or ambiguous, MalformedBodyError, TooMuchWorkError */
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
  const opened = await openTable(file, finder, options, maxLines);
  const { header, lines, leftOut, delimiter } = opened;
  const below = lines.filter(({ line }) => line > header.line);
  const missing = below.length === 0 ? required : finder.missingIn(header);
  // With a refusal, so that a screen can offer the columns for a mapping.
  const seen = (): TableReport => {
    const report = reportOf(opened, below, options.country);
    const isDoubtful = money && findUnreadMoney(header, below, money).length > 0;
    return isDoubtful ? withoutGuess(report, money, []) : report;
  };
  refuse(header.questions, seen);
  if (missing.length > 0) throw missingColumns(header, required, missing, seen());
  const keys = required.flatMap((name) => header.places.get(name) ?? []);
  const reasonOf = otherLines(header, keys, below);
  for (const { line } of lines)
    if (line < header.line)
      leftOut.push(
        toLeftOut(`line ${line}`, finding("ABOVE_HEADER", "stands above the header")),
      );
  const data = below.filter(({ line }, index) => {
    const reason = reasonOf(index);
    if (reason) leftOut.push(toLeftOut(`line ${line}`, reason));
    return !reason;
  });
  const report = reportOf(opened, data, options.country);
  if (money) refuseUnreadMoney(header, data, money, report);
  const phoneOf = await phoneReader(options.country);
  const setting = { ...options, now, currency, delimiter, phoneOf };
  const rows = rowsOf(data, header, columns, setting, leftOut);
  // In these lines, a name such as `Smith, John` would lose its end or push the other cells aside.
  const long = allowsLongRows ? [] : rows.filter(({ extraCells }) => extraCells);
  refuse(
    long.map(({ line }) => ({ path: `line ${line}`, ...TOO_MANY_CELLS })),
    seen,
  );
  return {
    rows,
    report,
    layout: header.layout,
    leftOut,
    lines,
    createReader: (type, examples) => readerOf(type, examples, setting),
  };
}

function rowsOf<C extends Columns>(
  lines: readonly Line[],
  { places, cells: { length: width } }: Header,
  columns: C,
  setting: Setting,
  leftOut: LeftOut[],
): Row<C>[] {
  const readers = [...places].flatMap(([name, all]) =>
    all.map((at) => {
      const column = lines.flatMap(({ cells }) => cells[at] ?? []);
      const { type = "text", keepsDash } = columns[name] ?? {};
      const hasSigns = keepsDash && !column.some(({ text }) => /\p{L}/u.test(text));
      return { name, at, hasSigns, read: readerOf(type, column, setting) };
    }),
  );
  const last = readers.find(({ name, at }) => at === width - 1 && columns[name]?.joined);
  const putExtra = (row: Row<Columns>, extra: Line["cells"]): void => {
    if (extra.some(Boolean)) row.extraCells = extra.length;
    for (const cell of extra)
      if (cell && last) put(row, last.name, last.read(cell), columns[last.name]);
  };
  return lines.map(({ line, cells }) => {
    const row: Row<Columns> = { line, values: {} };
    for (const { name, at, hasSigns, read } of readers) {
      const cell = cells[at];
      const reason =
        cell &&
        (hasSigns || !isNothing(cell)) &&
        put(row, name, read(cell), columns[name]);
      if (reason) leftOut.push(toLeftOut(`line ${line}, column ${letterOf(at)}`, reason));
    }
    if (setting.delimiter && width > 0) putExtra(row, cells.slice(width));
    return row as Row<C>;
  });
}

export const hasSecondValue = (leftOut: readonly LeftOut[], name: string): boolean =>
  leftOut.some(({ code, values }) => code === "SECOND_VALUE" && values?.column === name);

const secondValue = (name: string): Finding =>
  finding("SECOND_VALUE", `is a second value for ${name}`, { column: name });

/** @returns why the cell is left out, if it is */
function put(
  row: Row<Columns>,
  name: string,
  found: Read<string | number>,
  { joined, dispensable }: Partial<ColumnDef> = {},
): Finding | undefined {
  if ("leftOut" in found) return found.leftOut;
  if (dispensable && "fault" in found) return found.fault;
  if (joined && name in row.values && "value" in found) {
    row.values[name] = `${row.values[name]} ${found.value}`;
    return undefined;
  }
  if (name in row.values || row.faults?.[name])
    return "value" in found && found.value === row.values[name]
      ? undefined
      : secondValue(name);
  if ("value" in found) row.values[name] = found.value;
  else row.faults = { ...row.faults, [name]: found.fault };
  return undefined;
}

function reportOf(
  { format, encoding, sheet, header }: Opened,
  data: readonly Line[],
  country: string | undefined,
): TableReport {
  const names = new Map(
    [...header.places].flatMap(([name, all]) => all.map((at) => [at, name] as const)),
  );
  const used = new Set(names.keys());
  for (const { cells } of [header, ...data])
    for (const [at, cell] of cells.entries()) if (cell) used.add(at);
  if (used.size > TABLE_LIMITS.maxColumns)
    throw new TooMuchWorkError(`${TABLE_LIMITS.maxColumns} columns`);
  const columns = [...used]
    .sort((a, b) => a - b)
    .map((at) => {
      const heading = excerpt(header.cells[at]?.text ?? "", 100);
      const readAs = names.get(at) ?? null;
      const reason =
        header.reasons.get(at) ??
        (heading
          ? finding("HEADING_UNKNOWN", "its heading is not known")
          : finding("HEADING_MISSING", "it has no heading"));
      return {
        column: letterOf(at),
        heading,
        readAs,
        reason: readAs ? null : reason.message,
        ...(!readAs && { code: reason.code }),
        samples: samplesOf(data, at),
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

const SAMPLES = 3;

function samplesOf(data: readonly Line[], at: number): string[] {
  const texts = data
    .slice(0, TABLE_LIMITS.headLines)
    .flatMap(({ cells }) => cells[at]?.text || []);
  return [...new Set(texts)].slice(0, SAMPLES).map((text) => excerpt(text, 40));
}

function refuse(faults: readonly FieldError[], seen: () => TableReport): void {
  const [first] = faults;
  if (first)
    throw new InvalidInputError(
      `${first.path.replace(/^line/, "Line")} ${first.message}.`,
      {
        errors: faults.slice(0, TABLE_LIMITS.maxTold),
        table: seen(),
      },
    );
}

/** A screen sends the report's columns back as the sender's choice, so it must not hold a guess at the amounts. */
const withoutGuess = (
  report: TableReport,
  { names }: MoneyRule,
  rivals: readonly string[],
): TableReport => ({
  ...report,
  columns: report.columns.map((one) =>
    rivals.includes(one.column) || names.includes(one.readAs ?? "")
      ? {
          ...one,
          readAs: null,
          code: "COLUMN_UNCHOSEN" satisfies FindingCode,
          reason: "it may hold the amounts",
        }
      : one,
  ),
});

function refuseUnreadMoney(
  header: Header,
  data: readonly Line[],
  rule: MoneyRule,
  report: TableReport,
): void {
  const unread = findUnreadMoney(header, data, rule);
  if (unread.length > 0)
    refuse(
      [{ path: `line ${header.line}`, ...askAboutMoney(header, unread, rule) }],
      () => withoutGuess(report, rule, unread.map(letterOf)),
    );
}

function missingColumns(
  { line, cells }: Header,
  required: readonly string[],
  missing: readonly string[],
  table: TableReport,
): AppError {
  const seen = excerpt(cells.flatMap((cell) => cell?.text ?? []).join(", "), 300);
  const hint =
    seen &&
    ` Line ${line} has: ${seen}. Other headings are named like this: columns=${missing[0]}:A.`;
  return new InvalidInputError(
    `The table must have a header with the column${required.length > 1 ? "s" : ""} ${required.join(" and ")}, followed by rows.${hint}`,
    {
      errors: missing.map((name) => ({
        path: `line ${line}, column ${name}`,
        ...finding("COLUMN_MISSING", "is missing"),
      })),
      table,
    },
  );
}
