/** A migration that confirms the first days of releases up to 2.0.0, unless one may be left over from another person. */
import type { Db } from "mongodb";
import type { ContactDoc } from "../contacts/contacts.ts";
import { hasOwnFirstDay } from "../contacts/first-day.ts";
import type { ResidencyDoc } from "../model.ts";
import { contacts, residencies } from "../repository.ts";
import { JOINED_STATUS_FILTER } from "../residencies/view-person.ts";

const UNCHECKED_FILTER = {
  status: JOINED_STATUS_FILTER,
  from: { $gt: "" },
  confirmedFrom: { $exists: false },
};

export async function confirmFirstDays(db: Db): Promise<void> {
  for (const buildingId of await residencies(db).distinct(
    "buildingId",
    UNCHECKED_FILTER,
  )) {
    const entries = [
      ...(await contacts(db).find({ buildingId }).toArray()),
      ...(await residencies(db).find({ buildingId }).toArray()),
    ];
    const byFirstDay = Map.groupBy(entries, ({ unitId, from }) => `${unitId}/${from}`);
    const unchecked = await residencies(db)
      .find({ buildingId, ...UNCHECKED_FILTER })
      .toArray();
    const writes = unchecked.map((residency) => {
      const { _id, unitId, from = null } = residency;
      const isOwn = isOwnFirstDay(residency, byFirstDay.get(`${unitId}/${from}`) ?? []);
      const update = { $set: { confirmedFrom: isOwn ? from : null } };
      return { updateOne: { filter: { _id, ...UNCHECKED_FILTER }, update } };
    });
    if (writes.length > 0) await residencies(db).bulkWrite(writes);
  }
}

/** @param entries the unit's contacts and residencies that have the same first day */
function isOwnFirstDay(
  { userId, method }: ResidencyDoc,
  entries: readonly (ContactDoc | ResidencyDoc)[],
): boolean {
  const contact = entries.find(
    (entry): entry is ContactDoc => "email" in entry && entry.userId === userId,
  );
  if (!contact) return method === "review";
  // A spreadsheet's row that was typed over has become a second contact with the first day of the person who has left.
  const hasPredecessor = entries.some(
    (entry) =>
      entry.userId !== userId &&
      entry.createdAt < contact.createdAt &&
      ("email" in entry ? entry.userId === null : entry.live === undefined),
  );
  return hasOwnFirstDay(contact) && !hasPredecessor;
}
