/** What an import remembers of a table, so that the next one with the same headings is read alike. */

export interface SignWords {
  debtWord?: string | undefined;
  creditWord?: string | undefined;
}

export interface Layout {
  /** `A:Wohnung,B:Soll`. Empty for a table without a header. */
  headings: string;
  /** The mapping with which it was read, if it had one. */
  columns?: string | undefined;
  /** What its column `direction` says for a debt and for credit, if the sender has named that. */
  signWords?: SignWords | undefined;
}

export const joinHeadings = (
  columns: readonly { column: string; heading: string }[],
): string =>
  columns
    .filter(({ heading }) => heading !== "")
    .map(({ column, heading }) => `${column}:${heading}`)
    .join();
