/**
 * A creditor reference for a payer's whole account, for debts that have no invoice. It is derived from the end of the
 * account's id. No invoice's reference begins with 0. Pure.
 */
import { referenceOf } from "../basics/reference.ts";

export const toAccountReference = (accountId: string): string =>
  referenceOf(`0${accountId.slice(-7).toUpperCase()}`);

/** @returns the ends of the ids that some of these references name */
export const parseAccountReferences = (references: readonly string[]): string[] =>
  references.flatMap(
    (one) => /^RF\d\d0([\dA-F]{7})$/.exec(one)?.[1]?.toLowerCase() ?? [],
  );
