import type { Tx } from "#backbone";
import { CHUNK_SIZE } from "#backbone/basics";
import { ACCOUNT_DELETED, type BuildingDoc, type UnitDoc } from "../model.ts";
import { removedContacts, residencies } from "../repository.ts";
import type { Account } from "../residencies/occupants.ts";
import { toLocalDay } from "../residencies/stay.ts";
import { type KnownPerson, toKnownPerson } from "./list-known.ts";

/**
 * Loads the people who have left the building's units and have no contact any more. A stay that a retirement has ended
 * doesn't count unless its last day has passed, because an import is how a restored building gets its people back.
 */
export async function loadFormerPeople(
  tx: Tx<"residency">,
  { _id: buildingId, timeZone }: BuildingDoc,
  units: readonly UnitDoc[],
  accounts: ReadonlyMap<string, Account>,
): Promise<KnownPerson[]> {
  const options = { batchSize: CHUNK_SIZE };
  const archivedContacts = await removedContacts(tx)
    .find({ buildingId }, options)
    .toArray();
  const endedResidencies = await residencies(tx)
    .find(
      {
        buildingId,
        status: { $in: ["ended", "revoked"] },
        method: { $ne: null },
        reason: { $ne: ACCOUNT_DELETED },
        isContinued: { $ne: true },
      },
      options,
    )
    .toArray();
  // Residencies from earlier releases lack `isVacated`, but have ended at the very time of a retirement.
  const retirementTimes = new Set([
    ...archivedContacts.map(({ removedAt }) => removedAt?.toISOString()),
    ...units.flatMap(({ useChanges = [], undoneRemovals = [] }) => [
      ...useChanges.flatMap(({ value, at, clearedAt = at }) => (value ? [] : clearedAt)),
      ...undoneRemovals.map(({ at }) => at),
    ]),
  ]);
  const today = toLocalDay(tx.now, timeZone);
  const formerResidents = endedResidencies.flatMap((residency) => {
    const { _id, userId, to, updatedAt, isVacated, method, listedAs } = residency;
    const account = accounts.get(userId);
    const isRetired = isVacated || retirementTimes.has(updatedAt.toISOString());
    if (isRetired && (to ?? today) >= today) return [];
    // Somebody who has deleted their account can be recognised only by the values that their contact had.
    if (!account && method !== "contact") return [];
    const endDay = toLocalDay(updatedAt, timeZone);
    const stay = { ...residency, to: to && to < endDay ? to : endDay };
    return [{ name: account?.displayName, email: account?.email }, listedAs].flatMap(
      (details) => (details ? toKnownPerson(_id, { ...stay, ...details }) : []),
    );
  });
  return [
    ...formerResidents,
    ...archivedContacts
      .filter(({ name, to }) => name && to && to < today)
      .map((contact) => toKnownPerson(contact.id, contact)),
  ];
}
