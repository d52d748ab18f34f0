import { implement } from "#shared/domain/implement";
import { contacts, units } from "../../repository.ts";
import { accountsOf } from "../../residencies/claimants.ts";

export const contactOf = implement(
  "residency.contactOf",
  async ({ params: { userId, buildingId, unitId }, call, store: { db } }) => {
    const account = (await accountsOf(call, [userId])).get(userId);
    if (!account) return { contact: null };
    const { displayName: name, email, phone } = account;
    const listed = await contacts(db).findOne({
      userId,
      buildingId,
      phone: { $ne: null },
    });
    const unit = unitId && (await units(db).findOne({ _id: unitId, buildingId }));
    return {
      contact: { name, email, phone: phone ?? listed?.phone ?? null },
      ...(unit && { unitName: unit.name }),
    };
  },
);
