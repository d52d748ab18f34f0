/** The types with which a spreadsheet import declares the fields that it reads from the columns of a file. */
import type { Finding } from "./findings.ts";

/** The result of parsing a cell: its value, an error (`fault`), or the reason why it is skipped (`leftOut`). */
export type CellResult<T> = { value: T } | { fault: Finding } | { leftOut: Finding };

/** The type of the parsed value, for each type of column. */
export interface CellValues {
  text: string;
  integer: number;
  /** An exact decimal number as a string with a decimal point, such as `85.32`. */
  decimal: string;
  /** An amount of money in minor units of the table's currency, such as cents. */
  amount: number;
  /** A date in the form `2026-03-31`. */
  date: string;
  /** A phone number in E.164 format, such as `+4930901820`. */
  phone: string;
  floor: number;
}

export interface ColumnDef {
  type: keyof CellValues;
  /**
   * The headings that identify this field's column, separated by commas. Case, accents, spaces and punctuation are
   * ignored. The field's own name is accepted too, unless it is listed in `fallbackHeadings`.
   */
  headings: string;
  /**
   * Headings that are used if the file has no column with one of the main `headings`. If several columns match these
   * fallback headings, the user must normally choose the column.
   */
  fallbackHeadings?: string;
  /**
   * Headings that may also mean something else, such as `Status` or `Nr`. They are tried last. If `isPlausible` is
   * given, one of the column's first cells must pass it.
   */
  vagueHeadings?: string;
  isPlausible?(text: string): boolean;
  /**
   * Returns whether a cell's text can't be a value of this field. If it returns true for most of a column's first
   * cells, that column is not read as this field, even if its heading matches.
   */
  isImplausible?(text: string, heading: string): boolean;
  /**
   * Marks a field that the import can do without. An invalid cell is then skipped instead of failing the import. If
   * several columns match its fallback or vague headings, the field is left out.
   */
  dispensable?: true;
  /** Rejects a cell in scientific notation, because a spreadsheet program turns a name such as `2E1` into 20. */
  isName?: true;
  /**
   * By default, a cell with only a dash counts as empty. This option keeps the dash as a value (a minus sign), unless
   * some cell of the column contains letters.
   */
  keepsDash?: true;
  /**
   * Allows several columns for this field, such as `Telefon 1` and `Telefon 2`. The first column with a value is used.
   */
  allowsMultiple?: true;
  /**
   * For a text field with `allowsMultiple`: joins the values of all its columns with spaces, instead of using only the
   * first.
   */
  joinsValues?: true;
  /**
   * The names of other fields that take precedence. This field is not read if a column was already found for one of
   * them.
   */
  supersededBy?: readonly string[];
  /**
   * The names of other fields that take precedence, but only if the user has explicitly assigned (mapped) a column to
   * one of them. This field is then not read.
   */
  supersededByMapped?: readonly string[];
  /**
   * The name of another field, for files that use the same heading twice. If this field has no column, but the other
   * field has several, this field takes over the first of those columns.
   */
  firstDuplicateOf?: string;
}

export type Columns = Readonly<Record<string, ColumnDef>>;
