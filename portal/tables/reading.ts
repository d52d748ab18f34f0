/** What the imports of spreadsheets have in common (docs/developers/spreadsheets.md). */
import type { ResponseBody } from "../api/api.ts";
import { ApiError } from "../api/problem.ts";

export type Table = NonNullable<ResponseBody<"post", "/buildings/{id}/import">["table"]>;

export interface Coded {
  code?: string | undefined;
  values?: Record<string, unknown>;
}

/** The fields of every import's answer. */
export interface Told {
  table?: Table;
  leftOut?: (Coded & { path: string; reason: string })[];
  leftOutCount?: number;
  rejected?: (Coded & { path: string; message: string })[];
  warnings?: readonly object[];
}

/** What the person has said about a file. */
export interface Answers {
  columns?: string;
  headerLine?: number;
  sheet?: string;
  encoding?: string;
  country?: string;
  decimalMark?: "comma" | "point";
  dateOrder?: "dmy" | "mdy";
  shareFactor?: number;
  debtWord?: string | undefined;
  creditWord?: string | undefined;
}

export interface TableQuery extends Answers {
  dryRun: boolean;
  partial?: true;
}

/** The names of an import's columns, each with its text. */
export type ColumnNames = Readonly<Record<string, string>>;

/** By the letter of a column: the name that it is read as, or `IGNORE`. */
export type Mapping = Readonly<Record<string, string>>;
export const IGNORE = "ignore";

/** A refusal tells the same as a dry run, as far as the file was read. */
export function toldBy(error: unknown): Told {
  if (!(error instanceof ApiError) || error.status !== 422) return {};
  const table = error.problem.table as Table | undefined;
  return { rejected: [...error.errors], ...(table && { table }) };
}

/** Columns that were merely not recognised are not in it, so that the server still warns of them. */
export const mappingOf = (table: Table | undefined): Mapping =>
  Object.fromEntries(
    (table?.columns ?? []).flatMap(({ column, readAs, code }) => {
      const name = code === "COLUMN_IGNORED" ? IGNORE : readAs;
      return name ? [[column, name]] : [];
    }),
  );

export const asParameter = (mapping: Mapping): string =>
  Object.entries(mapping)
    .map(([column, name]) => `${name}:${column}`)
    .join();
