/** Actions that look up accounts by id, name or e-mail address, mostly for other services. */

import { NotFoundError } from "#backbone/basics";
import { loadRetiredIds } from "#shared/directory/retired-buildings";
import { implement } from "#shared/domain/implement";
import { filterByName } from "#shared/text/spellings";
import { SessionEndedError } from "../errors.ts";
import { applySecondFactorRule, toActor, viewUser } from "../model.ts";
import { findUser, users } from "../repository.ts";

/** Returns a user's current roles and memberships, for a service that acts on the user's behalf without a session. */
export const getActor = implement("iam.getActor", async ({ deps, params, store }) => {
  const user = await findUser(store.db, params.userId);
  if (!user) throw new SessionEndedError();
  return toActor(deps.managersNeedSecondFactor ? applySecondFactorRule(user) : user, "");
});

export const getUser = implement("iam.getUser", async ({ params, store }) => {
  const user = await findUser(store.db, params.id);
  if (!user) throw new NotFoundError("The user");
  return viewUser(user);
});

export const findRetired = implement("iam.findRetired", async ({ params, store }) => {
  const retiredIds = await loadRetiredIds(store.db);
  return { buildingIds: params.placeIds.filter((id) => retiredIds.includes(id)) };
});

export const userExists = implement("iam.userExists", async ({ params, store }) => {
  const user = await findUser(store.db, params.userId);
  const email = user?.emailVerifiedAt ? user.email : null;
  return { exists: user !== null, displayName: user?.displayName ?? "", email };
});

/**
 * Returns the display name and version of each account, for services that keep copies of names. A deleted account gets
 * the name null and version 0. The caller compares versions, so any later event about that account overrides this
 * entry.
 */
export const displayNames = implement(
  "iam.displayNames",
  async ({ params: { userIds }, store }) => {
    const options = { projection: { displayName: 1, version: 1 } };
    const userDocs = await users(store.db)
      .find({ _id: { $in: userIds } }, options)
      .toArray();
    const usersById = new Map(userDocs.map((user) => [user._id, user]));
    return {
      names: userIds.map((id) => {
        const { displayName: name = null, version = 0 } = usersById.get(id) ?? {};
        return { id, name, version };
      }),
    };
  },
);

const contactFindOptions = {
  projection: { displayName: 1, email: 1, emailVerifiedAt: 1, phone: 1 },
};

export const people = implement("iam.people", async ({ params: { userIds }, store }) => {
  const userDocs = await users(store.db)
    .find({ _id: { $in: userIds } }, contactFindOptions)
    .toArray();
  return {
    people: userDocs.map(({ _id, displayName, email, emailVerifiedAt, phone }) => ({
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
    const userDocs = await users(store.db)
      .find(filter, { projection: { _id: 1 }, sort: { _id: -1 }, limit })
      .toArray();
    return { userIds: userDocs.map(({ _id }) => _id) };
  },
);

export const verifiedAccounts = implement(
  "iam.verifiedAccounts",
  async ({ params: { emails }, store }) => {
    const userDocs = await users(store.db)
      .find(
        { email: { $in: emails }, emailVerifiedAt: { $ne: null } },
        contactFindOptions,
      )
      .toArray();
    return { accounts: userDocs.map(({ _id, email }) => ({ userId: _id, email })) };
  },
);
