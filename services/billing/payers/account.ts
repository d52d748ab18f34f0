/** A payer account: one for each building and person or firm, with or without a login. Pure. */
import type { ResourceDoc } from "#shared/fields";
import { fold } from "#shared/text/fold";
import { nameKey } from "#shared/text/name-key";
import { type Account, receivable } from "../ledger/accounts.ts";

export interface AccountDoc extends ResourceDoc {
  buildingId: string;
  /** null: the payer has no login, or has deleted it. */
  payerId: string | null;
  name: string;
  address: string;
  email: string | null;
  ibans: string[];
  unitIds: string[];
  /** The records of owners and tenants that it belongs to. Absent until one is charged or renamed. */
  recordIds?: string[];
  /** A manager has said that it is not the account of whoever pays for its flat. */
  isSeparate?: boolean;
  /** The keys of the names under which it was charged without a login. Users choose their own names, so those are none. */
  names: string[];
  /** Each of `names` with a flat, an address or an e-mail address. */
  marks: string[];
  /**
   * Its `receivable` accounts in the ledger. Postings never change, so joining and merging add to the list. A user's id
   * stays after the user is deleted, but no longer identifies anyone.
   */
  ledgers: string[];
  /** Invoices that earlier releases posted to the account of a flat, which seller and buyer shared. */
  earlier: string[];
  /** The ledgers of logins that were unlinked. What they pay or get back for `earlier` invoices is theirs. */
  formerLedgers?: string[];
  /** After a link was undone: postings that are this payer's although `ledgers` does not say so. */
  addedPostings?: string[];
  /** And those that are somebody else's, unless they are among the added ones. */
  removedPostings?: string[];
  /** Its login has it by a verified address or a manager's decision. Release 1.0.0 also linked by name, and did not say how. */
  isConfirmed?: boolean;
  /** The logins of which a manager has said that it is not theirs. */
  rejectedIds?: string[];
  /** A manager has set name or address, so they no longer follow the newest invoice. */
  isEdited: boolean;
  /** A manager has set the address, so fees go there and not to the flat. */
  hasPostalAddress?: boolean;
  /** When a manager has last printed a reminder. */
  letterAt?: Date;
  /** What a search looks at. */
  search: string;
  /** Written with every change of its money, so that two transactions can't use the same credit. */
  turn: string;
}

/** Who is charged, as far as it is known. */
export interface Payer {
  payerId: string | null;
  /** The ledger's name for somebody who has or had a login. null: they are known by name only. */
  ledger: string | null;
  /** Of an owner or tenant without a login: their record, and the account that it is known to have. */
  recordId?: string | undefined;
  accountId?: string | undefined;
  name: string;
  address: string;
  email: string | null;
  unitId: string | null;
}

export const markOf = (name: string, place: string): string =>
  `${nameKey(name)}\n${nameKey(place)}`;

const marksOf = ({ name, unitId, address, email }: Payer): string[] =>
  [unitId, address, email].flatMap((place) => (place ? markOf(name, place) : []));

export const union = (...lists: readonly (readonly string[])[]): string[] => [
  ...new Set(lists.flat()),
];

/**
 * Namesakes in two flats are two payers unless they share an address: two accounts can be merged, whereas in one account
 * a neighbour's money would pay the wrong fees.
 */
export function accountAmong(
  accounts: readonly AccountDoc[],
  payer: Payer,
): AccountDoc | undefined {
  const { ledger, recordId, accountId, email, unitId } = payer;
  const known =
    accounts.find(({ _id }) => _id === accountId) ??
    (recordId && accounts.find(({ recordIds }) => recordIds?.includes(recordId)));
  if (known) return known;
  if (ledger !== null) return accounts.find(({ ledgers }) => ledgers.includes(ledger));
  const key = nameKey(payer.name);
  const isOfOtherRecord = ({ recordIds, unitIds }: AccountDoc): boolean =>
    Boolean(recordId && recordIds?.length) && unitIds.includes(unitId ?? "");
  const namesakes = accounts.filter(
    (one) => one.names.includes(key) && !isOfOtherRecord(one),
  );
  for (const mark of marksOf(payer)) {
    const marked = namesakes.find(({ marks }) => marks.includes(mark));
    if (marked) return marked;
  }
  const [only, ...others] = namesakes;
  if (!only || others.length > 0 || only.payerId !== null) return undefined;
  const isOther =
    (unitId !== null && only.unitIds.length > 0) ||
    (email !== null && only.email !== null);
  return isOther ? undefined : only;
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

/** @returns the same object if nothing changes */
export function changed(
  account: AccountDoc,
  changes: Partial<AccountDoc>,
  now: Date,
): AccountDoc {
  const after = { ...account, ...changes };
  const { name, address, email, ibans, version } = after;
  after.search = fold([name, address, email ?? "", ...ibans].join("\n"));
  return JSON.stringify(after) === JSON.stringify(account)
    ? account
    : { ...after, version: version + 1, updatedAt: now };
}

/** What an account learns from being charged as `payer`. */
export const learned = (account: AccountDoc, payer: Payer): Partial<AccountDoc> => ({
  email: account.email ?? payer.email,
  unitIds: union(account.unitIds, payer.unitId === null ? [] : [payer.unitId]),
  ...(payer.recordId && { recordIds: union(account.recordIds ?? [], [payer.recordId]) }),
  ...(payer.ledger === null && {
    names: union(account.names, [nameKey(payer.name)]),
    marks: union(account.marks, marksOf(payer)),
  }),
});

/** It was given to its login, not opened for it. */
export const isLinked = ({ payerId, ledgers }: AccountDoc): boolean =>
  payerId !== null && ledgers.length > 1;

export const isUnconfirmed = (account: AccountDoc): boolean =>
  isLinked(account) && !account.isConfirmed;

/** What `account` has after `other` was merged into it. */
export const joined = (account: AccountDoc, other: AccountDoc): Partial<AccountDoc> => ({
  payerId: account.payerId ?? other.payerId,
  email: account.email ?? other.email,
  ibans: union(account.ibans, other.ibans),
  unitIds: union(account.unitIds, other.unitIds),
  recordIds: union(account.recordIds ?? [], other.recordIds ?? []),
  names: union(account.names, other.names),
  marks: union(account.marks, other.marks),
  ledgers: union(account.ledgers, other.ledgers),
  earlier: union(account.earlier, other.earlier),
  formerLedgers: union(account.formerLedgers ?? [], other.formerLedgers ?? []),
  // A link to a login can be undone, so the login's address must not replace the payer's.
  ...(other.hasPostalAddress &&
    other.payerId === null &&
    !account.hasPostalAddress && {
      address: other.address,
      hasPostalAddress: true,
      isEdited: true,
    }),
  addedPostings: union(account.addedPostings ?? [], other.addedPostings ?? []),
  removedPostings: union(account.removedPostings ?? [], other.removedPostings ?? []),
  rejectedIds: union(account.rejectedIds ?? [], other.rejectedIds ?? []),
  isConfirmed: !isUnconfirmed(account) && !isUnconfirmed(other),
});

/** The name under which new entries are posted. */
export const ledgerOf = ({ _id, payerId, ledgers }: AccountDoc): string =>
  payerId ?? ledgers[0] ?? _id;

export const receivableOf = (account: AccountDoc): Account =>
  receivable(ledgerOf(account));
