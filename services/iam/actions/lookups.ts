/** Accounts by id and by address, for other services. */

import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { filterByName } from "#shared/text/spellings";
import { SessionEndedError } from "../errors.ts";
import { actorOf, asSecured, viewUser } from "../model.ts";
import { findUser, users } from "../repository.ts";

/** For actions on behalf of a user without a session. */
export const getActor = implement("iam.getActor", async ({ deps, params, store }) => {
  const user = await findUser(store.db, params.userId);
  if (!user) throw new SessionEndedError();
  return actorOf(deps.managersNeedSecondFactor ? asSecured(user) : user, "");
});

export const getUser = implement("iam.getUser", async ({ params, store }) => {
  const user = await findUser(store.db, params.id);
  if (!user) throw new NotFoundError("The user");
  return viewUser(user);
});

export const userExists = implement("iam.userExists", async ({ params, store }) => {
  const user = await findUser(store.db, params.userId);
  const email = user?.emailVerifiedAt ? user.email : null;
  return { exists: user !== null, displayName: user?.displayName ?? "", email };
});

/** Deleted accounts have no name, with a version that every later event exceeds. */
export const displayNames = implement(
  "iam.displayNames",
  async ({ params: { userIds }, store }) => {
    const options = { projection: { displayName: 1, version: 1 } };
    const found = await users(store.db)
      .find({ _id: { $in: userIds } }, options)
      .toArray();
    const known = new Map(found.map((user) => [user._id, user]));
    return {
      names: userIds.map((id) => {
        const { displayName: name = null, version = 0 } = known.get(id) ?? {};
        return { id, name, version };
      }),
    };
  },
);

const options = {
  projection: { displayName: 1, email: 1, emailVerifiedAt: 1, phone: 1 },
};

export const people = implement("iam.people", async ({ params: { userIds }, store }) => {
  const found = await users(store.db)
    .find({ _id: { $in: userIds } }, options)
    .toArray();
  return {
    people: found.map(({ _id, displayName, email, emailVerifiedAt, phone }) => ({
      userId: _id,
      displayName,
      email: emailVerifiedAt ? email : null,
      phone,
    })),
  };
});

export const findAmong = implement(
  "iam.findAmong",
  async ({ params: { q, userIds, limit }, store }) => {
    const filter = {
      ...(userIds && { _id: { $in: userIds } }),
      ...filterByName(q, ["displayName", "email"], "phone"),
    };
    const found = await users(store.db)
      .find(filter, { projection: { _id: 1 }, sort: { _id: -1 }, limit })
      .toArray();
    return { userIds: found.map(({ _id }) => _id) };
  },
);

export const verifiedAccounts = implement(
  "iam.verifiedAccounts",
  async ({ params: { emails }, store }) => {
    const found = await users(store.db)
      .find({ email: { $in: emails }, emailVerifiedAt: { $ne: null } }, options)
      .toArray();
    return { accounts: found.map(({ _id, email }) => ({ userId: _id, email })) };
  },
);
