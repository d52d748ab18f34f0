/** A file is imported in one transaction. */
export const MAX_SHEET_ROWS = 1_000;

export const MAX_CHARGES = 5_000;

export const MAX_FILE_BYTES = 2_000_000;

/** Characters. With the unit's name, it must fit the line of an invoice. */
export const MAX_CHARGE_TEXT = 200;

/** Characters of what a column says for a debt or for credit. */
export const MAX_SIGN_WORD = 200;
