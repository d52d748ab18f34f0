import { implement } from "#shared/domain/implement";
import { users } from "../../repository.ts";

/** More than any platform has. */
const MOST = 100;

export const administrators = implement("iam.administrators", async ({ store }) => {
  const admins = { roles: { $elemMatch: { role: "admin" as const, buildingId: null } } };
  const found = await users(store.db)
    .find(admins, { projection: { _id: 1 }, limit: MOST })
    .toArray();
  return { userIds: found.map(({ _id }) => _id) };
});
