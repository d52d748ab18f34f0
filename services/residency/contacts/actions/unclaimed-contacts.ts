import { implement } from "#shared/domain/implement";
import { contacts } from "../../repository.ts";

/** More than any building has. */
const MOST = 10_000;

export const unclaimedContacts = implement(
  "residency.unclaimedContacts",
  async ({ params: { buildingId }, store }) => {
    const found = await contacts(store.db)
      .find(
        { buildingId, userId: null, email: { $ne: null } },
        { projection: { email: 1 }, limit: MOST },
      )
      .toArray();
    return { emails: [...new Set(found.flatMap(({ email }) => email ?? []))] };
  },
);
