/** Internal actions with which other services read a building's contact list. */
import { implement } from "#shared/domain/implement";
import { buildings, contacts, units } from "../../repository.ts";
import { loadAccounts } from "../../residencies/claimants.ts";

export const contactOf = implement(
  "residency.contactOf",
  async ({ params: { userId, buildingId, unitId }, call, store: { db } }) => {
    const account = (await loadAccounts(call, [userId])).get(userId);
    if (!account) return { contact: null };
    const { displayName: name, email, phone } = account;
    const contactWithPhone = await contacts(db).findOne({
      userId,
      buildingId,
      phone: { $ne: null },
    });
    const unit = unitId && (await units(db).findOne({ _id: unitId, buildingId }));
    return {
      contact: { name, email, phone: phone ?? contactWithPhone?.phone ?? null },
      ...(unit && { unitName: unit.name }),
    };
  },
);

export const listedNames = implement(
  "residency.listedNames",
  async ({ params: { buildingId }, store: { db } }) => {
    const [building, names] = await Promise.all([
      buildings(db).findOne({ _id: buildingId }),
      contacts(db).distinct("name", { buildingId }),
    ]);
    return {
      address: building?.address ?? "",
      names: names.flatMap((name) => name ?? []),
    };
  },
);

/** The maximum number of contacts that are read. No real building is expected to have that many. */
const MAX_CONTACTS = 10_000;

export const unclaimedContacts = implement(
  "residency.unclaimedContacts",
  async ({ params: { buildingId }, store }) => {
    const contactDocs = await contacts(store.db)
      .find(
        { buildingId, userId: null, email: { $ne: null } },
        { projection: { email: 1 }, limit: MAX_CONTACTS },
      )
      .toArray();
    return { emails: [...new Set(contactDocs.flatMap(({ email }) => email ?? []))] };
  },
);
