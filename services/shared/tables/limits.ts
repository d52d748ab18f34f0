export const TABLE_LIMITS = {
  /** Lines with content, unless an import has its own limit. */
  maxLines: 100_000,
  /** Bytes of a workbook's parts after unpacking. */
  maxUnpacked: 40_000_000,
  /** Cells of a workbook, with the gaps between them. */
  maxCells: 1_000_000,
  maxColumns: 500,
  /** The header is looked for in this many lines with content. */
  headLines: 50,
  /** Entries of each list in an answer. */
  maxTold: 100,
};
