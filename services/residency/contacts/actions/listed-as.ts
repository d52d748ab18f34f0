/** Which entries of the contact list belong to which login. People choose their own names, so a name proves nothing. */
import { implement } from "#shared/domain/implement";
import { contacts, residencies, units } from "../../repository.ts";
import { accountsOf } from "../../residencies/claimants.ts";
import { type ContactDoc, getRecordId, VOUCHED } from "../contacts.ts";

const UNCLAIMED = { userId: null, ...VOUCHED };

const toEntries = (
  found: readonly ContactDoc[] = [],
): { unitId: string; name: string }[] =>
  found.flatMap(({ unitId, name }) => (name ? { unitId, name } : []));

export const listedAs = implement(
  "residency.listedAs",
  async ({ params: { buildingId, userId, email }, store: { db } }) => {
    const $or = [{ userId }, ...(email === null ? [] : [{ ...UNCLAIMED, email }])];
    const found = await contacts(db).find({ buildingId, $or }).toArray();
    const formerUserIds = found.flatMap(
      ({ formerLogin }) => formerLogin?.residency?.userId ?? [],
    );
    return {
      entries: toEntries(found),
      recordIds: found.flatMap((one) => getRecordId(one) ?? []),
      ...(formerUserIds.length > 0 && { formerUserIds }),
    };
  },
);

export const listLogins = implement(
  "residency.listLogins",
  async ({ params: { buildingId }, store: { db }, call }) => {
    const [flats, residents, listed] = await Promise.all([
      units(db).find({ buildingId }).toArray(),
      // Without a method, it is a claim that nobody has verified.
      residencies(db)
        .find({ buildingId, method: { $ne: null } })
        .toArray(),
      contacts(db)
        .find({ buildingId, $or: [{ userId: { $ne: null } }, UNCLAIMED] })
        .toArray(),
    ]);
    const accounts = await accountsOf(
      call,
      residents.map(({ userId }) => userId),
    );
    const unitNames = new Map(flats.map(({ _id, name }) => [_id, name]));
    const byHolder = Map.groupBy(listed, ({ userId, email }) => userId ?? email);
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
        entries: [userId, email ?? ""].flatMap((one) => toEntries(byHolder.get(one))),
      };
    });
    return { logins };
  },
);
