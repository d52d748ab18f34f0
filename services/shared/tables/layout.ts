/** What an import remembers of a table, so that the next one with the same headings is read alike. */

export interface Layout {
  /** `A:Wohnung,B:Soll`. Empty for a table without a header. */
  headings: string;
  /** The mapping with which it was read, if it had one. */
  columns?: string | undefined;
}

export const joinHeadings = (
  columns: readonly { column: string; heading: string }[],
): string =>
  columns
    .filter(({ heading }) => heading !== "")
    .map(({ column, heading }) => `${column}:${heading}`)
    .join();
