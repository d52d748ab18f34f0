/**
 * Defines a table's layout, which an import stores so that the next file with the same headings is read in the same
 * way.
 */

export interface SignWords {
  debtWord?: string | undefined;
  creditWord?: string | undefined;
}

export interface Layout {
  /**
   * The column letters and headings that identify the layout, such as `A:Wohnung,B:Soll`. It is empty for a table
   * without a header.
   */
  headings: string;
  /** The user's mapping of columns to fields, such as `unit:A`, if the table was imported with a mapping. */
  columns?: string | undefined;
  /** The words that mean "debt" and "credit" in the table's column `direction`, if the user has specified them. */
  signWords?: SignWords | undefined;
}

export const joinHeadings = (
  columns: readonly { column: string; heading: string }[],
): string =>
  columns
    .filter(({ heading }) => heading !== "")
    .map(({ column, heading }) => `${column}:${heading}`)
    .join();
