import { implement } from "#shared/domain/implement";
import { accountsOf } from "../claimants.ts";
import { contacts } from "../repository.ts";

export const contactOf = implement(
  "residency.contactOf",
  async ({ params: { userId, buildingId }, call, store: { db } }) => {
    const account = (await accountsOf(call, [userId])).get(userId);
    if (!account) return { contact: null };
    const { displayName: name, email, phone } = account;
    const listed = await contacts(db).findOne({
      userId,
      buildingId,
      phone: { $ne: null },
    });
    return { contact: { name, email, phone: phone ?? listed?.phone ?? null } };
  },
);
