import { implement } from "#shared/domain/implement";
import { users } from "../repository.ts";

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
