/** Accounts by id and by address, for other services. */
import { implement } from "#shared/domain/implement";
import { users } from "../repository.ts";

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

export const verifiedAccounts = implement(
  "iam.verifiedAccounts",
  async ({ params: { emails }, store }) => {
    const found = await users(store.db)
      .find({ email: { $in: emails }, emailVerifiedAt: { $ne: null } }, options)
      .toArray();
    return { accounts: found.map(({ _id, email }) => ({ userId: _id, email })) };
  },
);
