/** How an import describes its columns. */
import type { Finding } from "./findings.ts";

export type Read<T> = { value: T } | { fault: Finding } | { leftOut: Finding };

/** What each type of column yields. */
export interface Values {
  text: string;
  integer: number;
  /** Exact, with a point: `85.32`. */
  decimal: string;
  /** Minor units of the table's currency. */
  amount: number;
  /** `2026-03-31`. */
  date: string;
  /** E.164. */
  phone: string;
  floor: number;
}

export interface ColumnDef {
  type: keyof Values;
  /** Separated by commas. Case, accents, spaces and punctuation do not matter. The column's own name counts too, unless it is in `otherwise`. */
  headings: string;
  /** They count if the table has none of `headings`. If it has several of these, the sender is asked. */
  otherwise?: string;
  /** They may mean something else, as `Status` and `Nr`. They count last, and only if a cell below passes `fits`. */
  vague?: string;
  fits?(text: string): boolean;
  /** Whatever its heading says, a column is not this one if most of its cells pass. */
  misfits?(text: string, heading: string): boolean;
  /** The import does not need it, so it refuses nothing: a wrong cell is left out, and so are rival columns. */
  dispensable?: true;
  /** A dash is a minus here, not a blank, unless the column has words. */
  keepsDash?: true;
  /** A table may have several, such as `Telefon 1` and `Telefon 2`. The first with a value counts. */
  several?: true;
  /** With `several`, for text: all of them count, separated by spaces. */
  joined?: true;
  /** It is not looked for if the table has one of these columns. */
  unless?: readonly string[];
  /** It is not looked for if the sender has named one of these columns. */
  unlessNamed?: readonly string[];
  /** If it is missing and the table has that column twice, it is the first of the two. */
  firstOfTwo?: string;
}

export type Columns = Readonly<Record<string, ColumnDef>>;
