/**
 * Tells the billing service which entries of the contact list belong to which user account. They are matched by user id
 * or verified e-mail address, never by name, because users can choose any name.
 */
import { implement } from "#shared/domain/implement";
import { contacts, residencies, units } from "../../repository.ts";
import { loadAccounts } from "../../residencies/claimants.ts";
import { type ContactDoc, getRecordId, VOUCHED_FILTER } from "../contacts.ts";

const UNCLAIMED_FILTER = { userId: null, ...VOUCHED_FILTER };

const toEntries = (
  contactDocs: readonly ContactDoc[] = [],
): { unitId: string; name: string }[] =>
  contactDocs.flatMap(({ unitId, name }) => (name ? { unitId, name } : []));

export const listedAs = implement(
  "residency.listedAs",
  async ({ params: { buildingId, userId, email }, store: { db } }) => {
    const $or = [{ userId }, ...(email === null ? [] : [{ ...UNCLAIMED_FILTER, email }])];
    const contactDocs = await contacts(db).find({ buildingId, $or }).toArray();
    const formerUserIds = contactDocs.flatMap(
      ({ formerLogin }) => formerLogin?.residency?.userId ?? [],
    );
    return {
      entries: toEntries(contactDocs),
      recordIds: contactDocs.flatMap((contact) => getRecordId(contact) ?? []),
      ...(formerUserIds.length > 0 && { formerUserIds }),
    };
  },
);

export const listLogins = implement(
  "residency.listLogins",
  async ({ params: { buildingId }, store: { db }, call }) => {
    const [unitDocs, residents, contactDocs] = await Promise.all([
      units(db).find({ buildingId }).toArray(),
      // Skips requests to join that were never approved. Only approved residencies have a verification `method`.
      residencies(db)
        .find({ buildingId, method: { $ne: null } })
        .toArray(),
      contacts(db)
        .find({ buildingId, $or: [{ userId: { $ne: null } }, UNCLAIMED_FILTER] })
        .toArray(),
    ]);
    const accounts = await loadAccounts(
      call,
      residents.map(({ userId }) => userId),
    );
    const unitNames = new Map(unitDocs.map(({ _id, name }) => [_id, name]));
    const contactsByUserOrEmail = Map.groupBy(
      contactDocs,
      ({ userId, email }) => userId ?? email,
    );
    const logins = residents.flatMap(({ userId, unitId, relation, status }) => {
      const account = accounts.get(userId);
      if (!account) return [];
      const { displayName, email } = account;
      return {
        userId,
        displayName,
        email,
        unitId,
        unitName: unitNames.get(unitId) ?? "",
        relation,
        isCurrent: status === "verified",
        entries: [userId, email ?? ""].flatMap((key) =>
          toEntries(contactsByUserOrEmail.get(key)),
        ),
      };
    });
    return { logins };
  },
);
