/** Finds the logins and accounts that only a name connects. Pure. */
import type { Static } from "typebox";
import type { ResultOf } from "#shared/contract";
import { nameKey } from "#shared/text/name-key";
import { type AccountDoc, isUnconfirmed, markOf } from "../payers/account.ts";
import type { LinkSchema } from "./contract.ts";

type Login = ResultOf<"residency.listLogins">["logins"][number];

/** An account with several names may be two people's, so the contact list must give the login each of them. */
function isProven({ names, marks, email }: AccountDoc, login: Login): boolean {
  if (names.length <= 1 && email !== null && email === login.email) return true;
  const own = login.entries.filter(({ name, unitId }) =>
    marks.includes(markOf(name, unitId)),
  );
  return names.every((key) => own.some(({ name }) => nameKey(name) === key));
}

export function findUndecidedLinks(
  accounts: readonly AccountDoc[],
  logins: readonly Login[],
): Static<typeof LinkSchema>[] {
  const byUser = Map.groupBy(logins, ({ userId }) => userId);
  const byMark = Map.groupBy(
    logins.filter(({ isCurrent }) => isCurrent),
    ({ displayName, unitId }) => markOf(displayName, unitId),
  );
  const findLogins = (account: AccountDoc): Login[] => {
    const { payerId, marks, rejectedIds = [] } = account;
    if (payerId === null)
      return marks
        .flatMap((mark) => byMark.get(mark) ?? [])
        .filter(({ userId }) => !rejectedIds.includes(userId));
    return (byUser.get(payerId) ?? []).filter(
      (login) => isUnconfirmed(account) && !isProven(account, login),
    );
  };
  return accounts.flatMap((account) => {
    // A login occurs once for each of its flats.
    const found = new Map(findLogins(account).map((login) => [login.userId, login]));
    return [...found.values()].map(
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
