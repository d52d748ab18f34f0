/**
 * A payer account records what one person or firm owes a building. The payer doesn't need a user account. This file
 * does not access the database.
 */
import type { ResourceDoc } from "#shared/fields";
import { fold } from "#shared/text/fold";
import { nameKey } from "#shared/text/name-key";
import { type Account, receivable } from "../ledger/accounts.ts";

export interface AccountDoc extends ResourceDoc {
  buildingId: string;
  /** The payer's user id, or null if the payer has no user account or has deleted it. */
  payerId: string | null;
  name: string;
  address: string;
  email: string | null;
  ibans: string[];
  unitIds: string[];
  /**
   * The ids of the payer's contact entries as an owner or tenant. It is absent until such an entry is charged or
   * renamed.
   */
  recordIds?: string[];
  /**
   * Set if a manager has confirmed that this account belongs to another person than the unit's current payer, so no
   * merge is suggested.
   */
  isSeparate?: boolean;
  /**
   * The normalized names under which the payer was charged without a user account. Users' display names are not
   * included, because users can choose any name.
   */
  names: string[];
  /**
   * Lookup keys for finding the account. Each combines one of `names` with a unit id, a postal address or an e-mail
   * address.
   */
  marks: string[];
  /**
   * The ids of the payer's `receivable:{id}` accounts in the ledger. Postings never change, so linking a user or
   * merging accounts adds ids to this list. A user's id stays after the user is deleted, but then identifies nobody.
   */
  ledgers: string[];
  /**
   * Identifies old invoices of this payer by their `subject.id`. Earlier releases posted these invoices to a ledger
   * account that is not in `ledgers`, such as one that a unit's seller and buyer shared. Their postings still count for
   * this payer's balance.
   */
  earlier: string[];
  /**
   * The ids of users who were unlinked from this account. Postings on these users' ledger accounts don't count for this
   * payer, even if they concern the old invoices that are listed in `earlier`.
   */
  formerLedgers?: string[];
  /**
   * The ids of ledger postings that count for this payer's balance although they are on another ledger account. The
   * list is written when a link to a user is undone, and the postings are divided between the two people.
   */
  addedPostings?: string[];
  /**
   * The ids of ledger postings that don't count for this payer's balance, because they were given to another account
   * when a link to a user was undone. If an id is also in `addedPostings`, that list wins.
   */
  removedPostings?: string[];
  /**
   * Whether the link to the user rests on a verified e-mail address or a manager's decision. Release 1.0.0 also linked
   * users by name, and did not record how a link was made.
   */
  isConfirmed?: boolean;
  /** The ids of the users whom a manager has refused to link to this account. */
  rejectedIds?: string[];
  /** Whether a manager has set the name or address. If so, they are not updated from new invoices. */
  isEdited: boolean;
  /** Whether a manager has set the address. If so, fee invoices are sent there instead of to the unit. */
  hasPostalAddress?: boolean;
  /** When a manager last recorded a reminder by letter. */
  letterAt?: Date;
  /** The normalized name, addresses and IBANs, which the account search matches against. */
  search: string;
  /**
   * A unique value that forces write conflicts. Every transaction that changes the account's money writes a new value,
   * so two concurrent transactions can't both use the same credit.
   */
  turn: string;
}

/** What is known about the person or firm that is being charged. It is used to find or open their payer account. */
export interface Payer {
  payerId: string | null;
  /**
   * The id under which the ledger knows a payer who has or had a user account. It is null for a payer who is known only
   * by name.
   */
  ledger: string | null;
  /**
   * For an owner or tenant without a user account: the id of their contact entry, and the id of their payer account if
   * it is known.
   */
  recordId?: string | undefined;
  accountId?: string | undefined;
  name: string;
  address: string;
  email: string | null;
  unitId: string | null;
}

/**
 * Builds a key for finding a payer account. `locator` tells people with the same name apart, and is a unit id, a postal
 * address or an e-mail address.
 */
export const buildLookupKey = (name: string, locator: string): string =>
  `${nameKey(name)}\n${nameKey(locator)}`;

const listLookupKeys = ({ name, unitId, address, email }: Payer): string[] =>
  [unitId, address, email].flatMap((locator) =>
    locator ? buildLookupKey(name, locator) : [],
  );

export const union = (...lists: readonly (readonly string[])[]): string[] => [
  ...new Set(lists.flat()),
];

/**
 * Returns the payer's account, matching by ids first and then by name. Two people with the same name in different units
 * get separate accounts, unless they share an address. This is the safer error: two accounts can be merged later, but
 * in a shared account one person's money would pay the other's fees.
 */
export function matchAccount(
  accounts: readonly AccountDoc[],
  payer: Payer,
): AccountDoc | undefined {
  const { ledger, recordId, accountId, email, unitId } = payer;
  const matchById =
    accounts.find(({ _id }) => _id === accountId) ??
    (recordId && accounts.find(({ recordIds }) => recordIds?.includes(recordId)));
  if (matchById) return matchById;
  if (ledger !== null) return accounts.find(({ ledgers }) => ledgers.includes(ledger));
  const nameToMatch = nameKey(payer.name);
  const belongsToOtherPerson = ({ recordIds, unitIds }: AccountDoc): boolean =>
    Boolean(recordId && recordIds?.length) && unitIds.includes(unitId ?? "");
  const sameNameAccounts = accounts.filter(
    (account) => account.names.includes(nameToMatch) && !belongsToOtherPerson(account),
  );
  for (const lookupKey of listLookupKeys(payer)) {
    const matchByLookupKey = sameNameAccounts.find(({ marks }) =>
      marks.includes(lookupKey),
    );
    if (matchByLookupKey) return matchByLookupKey;
  }
  const [candidate, ...otherCandidates] = sameNameAccounts;
  if (!candidate || otherCandidates.length > 0 || candidate.payerId !== null)
    return undefined;
  const isOtherPerson =
    (unitId !== null && candidate.unitIds.length > 0) ||
    (email !== null && candidate.email !== null);
  return isOtherPerson ? undefined : candidate;
}

export const newAccount = (
  id: string,
  buildingId: string,
  { payerId, ledger, name, address }: Payer,
  now: Date,
): AccountDoc => ({
  _id: id,
  buildingId,
  payerId,
  name,
  address,
  email: null,
  ibans: [],
  unitIds: [],
  names: [],
  marks: [],
  ledgers: [ledger ?? id],
  earlier: [],
  isEdited: false,
  search: "",
  turn: id,
  version: 0,
  createdAt: now,
  updatedAt: now,
});

/**
 * Returns the account with the changes applied and its version incremented. Returns the same object if nothing changes.
 */
export function withAccountChanges(
  account: AccountDoc,
  changes: Partial<AccountDoc>,
  now: Date,
): AccountDoc {
  const updatedAccount = { ...account, ...changes };
  const { name, address, email, ibans, version } = updatedAccount;
  updatedAccount.search = fold([name, address, email ?? "", ...ibans].join("\n"));
  return JSON.stringify(updatedAccount) === JSON.stringify(account)
    ? account
    : { ...updatedAccount, version: version + 1, updatedAt: now };
}

/**
 * Returns the account's fields extended by the payer's e-mail address, unit, contact entry and name, so that later
 * invoices find the account.
 */
export const collectPayerDetails = (
  account: AccountDoc,
  payer: Payer,
): Partial<AccountDoc> => ({
  email: account.email ?? payer.email,
  unitIds: union(account.unitIds, payer.unitId === null ? [] : [payer.unitId]),
  ...(payer.recordId && { recordIds: union(account.recordIds ?? [], [payer.recordId]) }),
  ...(payer.ledger === null && {
    names: union(account.names, [nameKey(payer.name)]),
    marks: union(account.marks, listLookupKeys(payer)),
  }),
});

/**
 * Returns whether the account has a user and also covers another payer's ledger account. That is the case after it was
 * linked to the user, or merged with another account.
 */
export const isLinked = ({ payerId, ledgers }: AccountDoc): boolean =>
  payerId !== null && ledgers.length > 1;

export const isUnconfirmed = (account: AccountDoc): boolean =>
  isLinked(account) && !account.isConfirmed;

/** Returns the fields that `account` has after `mergedAccount` is merged into it. */
export const mergeAccountFields = (
  account: AccountDoc,
  mergedAccount: AccountDoc,
): Partial<AccountDoc> => ({
  payerId: account.payerId ?? mergedAccount.payerId,
  email: account.email ?? mergedAccount.email,
  ibans: union(account.ibans, mergedAccount.ibans),
  unitIds: union(account.unitIds, mergedAccount.unitIds),
  recordIds: union(account.recordIds ?? [], mergedAccount.recordIds ?? []),
  names: union(account.names, mergedAccount.names),
  marks: union(account.marks, mergedAccount.marks),
  ledgers: union(account.ledgers, mergedAccount.ledgers),
  earlier: union(account.earlier, mergedAccount.earlier),
  formerLedgers: union(account.formerLedgers ?? [], mergedAccount.formerLedgers ?? []),
  // The postal address is copied only from an account without a user. A link to a user can be undone, so a user's
  // address must not replace the payer's.
  ...(mergedAccount.hasPostalAddress &&
    mergedAccount.payerId === null &&
    !account.hasPostalAddress && {
      address: mergedAccount.address,
      hasPostalAddress: true,
      isEdited: true,
    }),
  addedPostings: union(account.addedPostings ?? [], mergedAccount.addedPostings ?? []),
  removedPostings: union(
    account.removedPostings ?? [],
    mergedAccount.removedPostings ?? [],
  ),
  rejectedIds: union(account.rejectedIds ?? [], mergedAccount.rejectedIds ?? []),
  isConfirmed: !isUnconfirmed(account) && !isUnconfirmed(mergedAccount),
});

/** Returns the id under which new ledger entries for the account are posted. */
export const getLedgerId = ({ _id, payerId, ledgers }: AccountDoc): string =>
  payerId ?? ledgers[0] ?? _id;

export const getReceivableAccount = (account: AccountDoc): Account =>
  receivable(getLedgerId(account));
