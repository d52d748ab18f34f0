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
   * Headings that are used only if the file has none of `headings`. If the file has several of these, the user must
   * choose the column.
   */
  fallbackHeadings?: string;
  /**
   * Headings that may also mean something else, such as `Status` or `Nr`. They are tried last, and only if at least one
   * cell of the column passes `isPlausible`.
   */
  vagueHeadings?: string;
  isPlausible?(text: string): boolean;
  /**
   * Returns whether a cell can't belong to this field. A column is not read as this field if that is true for most of
   * its cells, even if its heading matches.
   */
  isImplausible?(text: string, heading: string): boolean;
  /**
   * Marks a field that the import can do without, so that it causes no errors. An invalid cell is skipped, and the
   * field is not read if its column is ambiguous.
   */
  dispensable?: true;
  /**
   * Makes a lone dash a value (a minus sign) instead of an empty cell. It has no effect if any cell of the column
   * contains letters.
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
  /** The names of other fields that take precedence if the user has explicitly assigned a column to one of them. */
  supersededByMapped?: readonly string[];
  /**
   * The name of another field. If no column is found for this field, but two columns are found for the other field,
   * this field takes the first of the two.
   */
  firstDuplicateOf?: string;
}

export type Columns = Readonly<Record<string, ColumnDef>>;
