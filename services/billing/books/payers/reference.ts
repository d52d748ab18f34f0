/**
 * Payment references for a whole payer account, which are used for debts that have no invoice. A reference contains a 0
 * and the last seven characters of the account's id. It can't be mistaken for an invoice's reference, because those
 * never have a 0 in that place. This file does not access the database.
 */
import { buildReference } from "../../documents/basics/reference.ts";

export const toAccountReference = (accountId: string): string =>
  buildReference(`0${accountId.slice(-7).toUpperCase()}`);

/**
 * Returns the last seven characters of the account id for each reference that names a payer account. Other references
 * are skipped.
 */
export const parseAccountReferences = (references: readonly string[]): string[] =>
  references.flatMap(
    (reference) => /^RF\d\d0([\dA-F]{7})$/.exec(reference)?.[1]?.toLowerCase() ?? [],
  );
