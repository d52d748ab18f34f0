/**
 * Says which accounts and invoices are whose. Ids decide. A name counts only where they say nothing: for what earlier
 * releases have stored, and for an entry that was deleted and made again. Pure.
 */
import { nameKey } from "#shared/text/name-key";
import { type AccountDoc, markOf, type Payer, union } from "../payers/account.ts";
import type { Holder } from "./holders.ts";

export type AccountKeys = Pick<
  AccountDoc,
  "_id" | "ledgers" | "recordIds" | "marks" | "unitIds"
>;

/** What an invoice says about its payer. */
export interface Addressed {
  payerId: string | null;
  /** Its name in the ledger, which outlasts a login. */
  account?: string;
  accountId?: string;
  recordId?: string;
  buyer: { name: string };
}

export const listNames = ({ name, knownAs = [] }: Holder): string[] =>
  name === null ? knownAs : [name, ...knownAs];

export const hasNoLogin = ({ payerId, formerPayerId }: Holder): boolean =>
  payerId === null && formerPayerId === undefined;

/** What finds the account of a holder who has no login. */
export const toAccountKeys = (holder: Holder): Pick<Payer, "recordId" | "accountId"> =>
  hasNoLogin(holder)
    ? { recordId: holder.recordId, accountId: holder.accountIds?.[0] }
    : {};

/** @returns a function that adds the accounts to one of a unit's owners, or one of its tenants */
export function indexAccounts(
  accounts: readonly AccountKeys[],
): (holder: Holder, unitId: string, people: readonly Holder[]) => Holder {
  const byKey = new Map<string, AccountKeys[]>();
  for (const one of accounts)
    for (const key of [...one.ledgers, ...(one.recordIds ?? []), ...one.marks])
      byKey.set(key, [...(byKey.get(key) ?? []), one]);
  const find = (keys: readonly (string | null | undefined)[]): AccountKeys[] =>
    keys.flatMap((key) => byKey.get(key ?? "") ?? []);
  return (holder, unitId, people) => {
    const { payerId, formerPayerId, recordId } = holder;
    const byId = find([payerId, formerPayerId, recordId]);
    const isFree = ({ recordIds = [] }: AccountKeys): boolean =>
      !people.some((one) => recordIds.includes(one.recordId ?? ""));
    const byName = hasNoLogin(holder)
      ? find(listNames(holder).map((name) => markOf(name, unitId))).filter(isFree)
      : [];
    return { ...holder, accountIds: union([...byId, ...byName].map(({ _id }) => _id)) };
  };
}

/** Those of a unit's people to whom an invoice went. Somebody who has left and returned occurs twice. */
export function findCharged(invoice: Addressed, people: readonly Holder[]): Holder[] {
  const { payerId, account, accountId, recordId, buyer } = invoice;
  const ids = [payerId, account, accountId, recordId];
  const byId = people.filter((one) =>
    [one.payerId, one.formerPayerId, one.recordId, ...(one.accountIds ?? [])].some(
      (id) => id && ids.includes(id),
    ),
  );
  if (byId.length > 0) return byId;
  return people.filter((one) => {
    if (payerId !== null && one.payerId !== null) return false;
    const names = listNames(one).map(nameKey);
    // Erased people can't be told from each other.
    return names.length === 0 ? payerId === null : names.includes(nameKey(buyer.name));
  });
}
