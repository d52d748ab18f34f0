/** A file is imported in one transaction. */
export const MAX_SHEET_ROWS = 1_000;
