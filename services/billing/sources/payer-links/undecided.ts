/**
 * Finds the users and payer accounts that are connected only by having the same name, so that a manager has to decide
 * about the link. The functions are pure.
 */
import type { Static } from "typebox";
import type { ResultOf } from "#shared/contract";
import { nameKey } from "#shared/text/name-key";
import {
  type AccountDoc,
  buildLookupKey,
  isUnconfirmed,
} from "../../books/payers/account.ts";
import type { LinkSchema } from "./contract.ts";

type Login = ResultOf<"residency.listLogins">["logins"][number];

/**
 * Returns true if the user's verified e-mail address proves that the payer account is theirs. An account with several
 * names may mix two people, so the building's contact list must then connect the user with each of the names.
 */
function isLinkProven(
  { names, marks: lookupKeys, email }: AccountDoc,
  login: Login,
): boolean {
  if (names.length <= 1 && email !== null && email === login.email) return true;
  const matchingEntries = login.entries.filter(({ name, unitId }) =>
    lookupKeys.includes(buildLookupKey(name, unitId)),
  );
  return names.every((key) => matchingEntries.some(({ name }) => nameKey(name) === key));
}

export function findUndecidedLinks(
  accounts: readonly AccountDoc[],
  logins: readonly Login[],
): Static<typeof LinkSchema>[] {
  const byUser = Map.groupBy(logins, ({ userId }) => userId);
  const loginsByLookupKey = Map.groupBy(
    logins.filter(({ isCurrent }) => isCurrent),
    ({ displayName, unitId }) => buildLookupKey(displayName, unitId),
  );
  const findLogins = (account: AccountDoc): Login[] => {
    const { payerId, marks: lookupKeys, rejectedIds = [] } = account;
    if (payerId === null)
      return lookupKeys
        .flatMap((lookupKey) => loginsByLookupKey.get(lookupKey) ?? [])
        .filter(({ userId }) => !rejectedIds.includes(userId));
    return (byUser.get(payerId) ?? []).filter(
      (login) => isUnconfirmed(account) && !isLinkProven(account, login),
    );
  };
  return accounts.flatMap((account) => {
    // Remove duplicates, because a user is listed once for each of their units.
    const loginsByUser = new Map(
      findLogins(account).map((login) => [login.userId, login]),
    );
    return [...loginsByUser.values()].map(
      ({ userId, displayName, email, unitName, relation }) => ({
        status:
          account.payerId === null ? ("suggested" as const) : ("unconfirmed" as const),
        accountId: account._id,
        accountName: account.name,
        payerId: userId,
        displayName,
        email,
        unitName,
        relation,
      }),
    );
  });
}
