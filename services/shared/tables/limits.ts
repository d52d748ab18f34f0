export const TABLE_LIMITS = {
  /** The maximum number of lines with content in a file, unless an import has its own limit. */
  maxLines: 100_000,
  /** The maximum size of an .xlsx file's contents after unpacking, in bytes. */
  maxUnpackedBytes: 40_000_000,
  /** The maximum number of cells in an .xlsx file, including the empty cells between filled cells. */
  maxCells: 1_000_000,
  maxColumns: 500,
  /** The number of lines with content, from the top of a file, in which the header is searched for. */
  headLines: 50,
  /** The maximum number of entries in each list of an import's response, such as the list of errors. */
  maxTold: 100,
};
