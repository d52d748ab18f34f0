/**
 * Matches payer accounts and invoices to a unit's owners and tenants. Matching is by id. Names are compared only where
 * ids don't help: for an invoice or an account without them, and for a person who was deleted from a list and entered
 * again. This file does not access the database.
 */
import { nameKey } from "#shared/text/name-key";
import {
  type AccountDoc,
  buildLookupKey,
  type Payer,
  union,
} from "../../books/payers/account.ts";
import type { Holder } from "./holders.ts";

export type AccountKeys = Pick<
  AccountDoc,
  "_id" | "ledgers" | "recordIds" | "marks" | "unitIds"
>;

/** The fields of an invoice that identify its payer. */
export interface InvoiceAddressee {
  payerId: string | null;
  /** The payer's id in the ledger, which remains after their user account is deleted. */
  account?: string;
  accountId?: string;
  recordId?: string;
  buyer: { name: string };
}

export const listNames = ({ name, knownAs = [] }: Holder): string[] =>
  name === null ? knownAs : [name, ...knownAs];

export const hasNoLogin = ({ payerId, formerPayerId }: Holder): boolean =>
  payerId === null && formerPayerId === undefined;

/**
 * Returns the ids by which the payer account of a holder without a user account is found. Returns no ids for other
 * holders.
 */
export const toAccountKeys = (holder: Holder): Pick<Payer, "recordId" | "accountId"> =>
  hasNoLogin(holder)
    ? { recordId: holder.recordId, accountId: holder.accountIds?.[0] }
    : {};

/**
 * Indexes a building's payer accounts by their ids and names.
 * @returns a function that adds the matching `accountIds` to an owner or tenant of a unit
 */
export function indexAccounts(
  accounts: readonly AccountKeys[],
): (holder: Holder, unitId: string, people: readonly Holder[]) => Holder {
  const byKey = new Map<string, AccountKeys[]>();
  for (const account of accounts)
    for (const key of [
      ...account.ledgers,
      ...(account.recordIds ?? []),
      ...account.marks,
    ])
      byKey.set(key, [...(byKey.get(key) ?? []), account]);
  const find = (keys: readonly (string | null | undefined)[]): AccountKeys[] =>
    keys.flatMap((key) => byKey.get(key ?? "") ?? []);
  return (holder, unitId, people) => {
    const { payerId, formerPayerId, recordId } = holder;
    const idMatches = find([payerId, formerPayerId, recordId]);
    const isUnclaimed = ({ recordIds = [] }: AccountKeys): boolean =>
      !people.some((person) => recordIds.includes(person.recordId ?? ""));
    const nameMatches = hasNoLogin(holder)
      ? find(listNames(holder).map((name) => buildLookupKey(name, unitId))).filter(
          isUnclaimed,
        )
      : [];
    return {
      ...holder,
      accountIds: union([...idMatches, ...nameMatches].map(({ _id }) => _id)),
    };
  };
}

/**
 * Returns the entries of `people` to whom the invoice was addressed. There can be several, because a person who has
 * left and returned has two entries.
 */
export function findChargedHolders(
  invoice: InvoiceAddressee,
  people: readonly Holder[],
): Holder[] {
  const { payerId, account, accountId, recordId, buyer } = invoice;
  const ids = [payerId, account, accountId, recordId];
  const idMatches = people.filter((person) =>
    [
      person.payerId,
      person.formerPayerId,
      person.recordId,
      ...(person.accountIds ?? []),
    ].some((id) => id && ids.includes(id)),
  );
  if (idMatches.length > 0) return idMatches;
  return people.filter((person) => {
    if (payerId !== null && person.payerId !== null) return false;
    const names = listNames(person).map(nameKey);
    // A person whose name was erased can't be identified, so they match every invoice that has no `payerId`.
    return names.length === 0 ? payerId === null : names.includes(nameKey(buyer.name));
  });
}
