import { implement } from "#shared/domain/implement";
import { users } from "../../repository.ts";

/** The maximum number of administrators that are listed. No real installation is expected to have that many. */
const MAX_ADMINISTRATORS = 100;

export const administrators = implement("iam.administrators", async ({ store }) => {
  const filter = { roles: { $elemMatch: { role: "admin" as const, buildingId: null } } };
  const admins = await users(store.db)
    .find(filter, { projection: { _id: 1 }, limit: MAX_ADMINISTRATORS })
    .toArray();
  return { userIds: admins.map(({ _id }) => _id) };
});
