/**
 * The maximum number of rows in a spreadsheet of opening balances or unit amounts. It is limited because a file is
 * imported in one transaction.
 */
export const MAX_SHEET_ROWS = 1_000;

export const MAX_CHARGES = 5_000;

export const MAX_FILE_BYTES = 2_000_000;

/**
 * The maximum number of characters in a charge's text. Together with the unit's name, the text must fit into an invoice
 * line.
 */
export const MAX_CHARGE_TEXT = 200;

/** The maximum number of characters in a word that marks a row as a debt or as credit. */
export const MAX_SIGN_WORD = 200;
