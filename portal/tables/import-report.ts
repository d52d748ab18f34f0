/** The types and helpers that all spreadsheet imports share (see docs/developers/spreadsheets.md). */
import type { ResponseBody } from "../api/api.ts";
import { ApiError } from "../api/problem.ts";

export type Table = NonNullable<ResponseBody<"post", "/buildings/{id}/import">["table"]>;

/** An error or a remark about a file. `code` selects the translated text, and `values` fills its placeholders. */
export interface Finding {
  code?: string | undefined;
  values?: Record<string, unknown>;
}

/**
 * The fields that the response of every import has: how the file was read, what was skipped, and its errors and
 * warnings.
 */
export interface ImportReport {
  table?: Table;
  leftOut?: (Finding & { path: string; reason: string })[];
  leftOutCount?: number;
  rejected?: (Finding & { path: string; message: string })[];
  warnings?: readonly object[];
}

/** The user's answers about how to read a file. They are sent as query parameters of the import. */
export interface Answers {
  columns?: string;
  headerLine?: number;
  sheet?: string;
  encoding?: string;
  country?: string;
  decimalMark?: "comma" | "point";
  dateOrder?: "dmy" | "mdy";
  shareFactor?: number;
  isSameUnit?: boolean;
  debtWord?: string | undefined;
  creditWord?: string | undefined;
}

export interface TableQuery extends Answers {
  dryRun: boolean;
  partial?: true;
}

/** Maps the name of each field that an import accepts to its translated label. */
export type ColumnNames = Readonly<Record<string, string>>;

/**
 * Maps a spreadsheet column's letter to the field that it is read as, or to `IGNORE`. For example, `{ A: "unit", B:
 * "ignore" }`.
 */
export type Mapping = Readonly<Record<string, string>>;
export const IGNORE = "ignore";

/**
 * Builds a report from a rejected import (status 422). Such an error has the same details as a dry run, for the part of
 * the file that was read. Other errors give an empty report.
 */
export function toImportReport(error: unknown): ImportReport {
  if (!(error instanceof ApiError) || error.status !== 422) return {};
  const table = error.problem.table as Table | undefined;
  return { rejected: [...error.errors], ...(table && { table }) };
}

/**
 * Returns the column mapping that the server has used. Unrecognised columns are left out instead of being mapped to
 * `IGNORE`, so that the server keeps warning about them.
 */
export const getMapping = (table: Table | undefined): Mapping =>
  Object.fromEntries(
    (table?.columns ?? []).flatMap(({ column, readAs, code }) => {
      const name = code === "COLUMN_IGNORED" ? IGNORE : readAs;
      return name ? [[column, name]] : [];
    }),
  );

export const formatMapping = (mapping: Mapping): string =>
  Object.entries(mapping)
    .map(([column, name]) => `${name}:${column}`)
    .join();
