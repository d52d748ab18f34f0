/** Finds out who has left a building's units. */
import { CHUNK_SIZE } from "#backbone/basics";
import type { DbOrTx } from "#shared/mongo/collection";
import { formerStays } from "../contacts/former-stays.ts";
import { ACCOUNT_DELETED, type BuildingDoc } from "../model.ts";
import { removedContacts, residencies } from "../repository.ts";
import {
  type KnownPerson,
  listPredecessors,
  toKnownPerson,
} from "../spreadsheets/list-known.ts";
import type { Account } from "./occupants.ts";
import { toLocalDay } from "./stay.ts";

interface Place {
  building: BuildingDoc;
  /** The accounts of the people who have ever joined its units. */
  accounts: ReadonlyMap<string, Account>;
}

/**
 * Loads the people who have left the units and have no contact any more. A stay that a retirement or the deletion of an
 * account has ended doesn't count unless its last day has passed, because the person has not moved out.
 */
export async function loadFormerPeople(
  source: DbOrTx,
  { building: { _id: buildingId, timeZone }, accounts }: Place,
  now: Date,
  unitFilter: { unitId?: { $in: string[] } } = {},
): Promise<KnownPerson[]> {
  const options = { batchSize: CHUNK_SIZE };
  const filter = { buildingId, ...unitFilter };
  const keptStays = await formerStays(source).find(filter, options).toArray();
  const archivedContacts = await removedContacts(source).find(filter, options).toArray();
  const endedResidencies = await residencies(source)
    .find(
      {
        ...filter,
        status: { $in: ["ended", "revoked"] },
        method: { $ne: null },
        isContinued: { $ne: true },
      },
      options,
    )
    .toArray();
  const today = toLocalDay(now, timeZone);
  const hasPassed = (day: string | null | undefined): boolean => !!day && day < today;
  const formerResidents = endedResidencies.flatMap((residency) => {
    const { _id, userId, to = null, updatedAt, isVacated, reason, listedAs } = residency;
    const isMoveOut = !isVacated && reason !== ACCOUNT_DELETED;
    if (!isMoveOut && !hasPassed(to)) return [];
    const endDay = toLocalDay(updatedAt, timeZone);
    const stay = { ...residency, to: !isMoveOut || (to && to < endDay) ? to : endDay };
    const account = accounts.get(userId);
    return [
      { name: account?.displayName, email: account?.email },
      ...(listedAs ? [listedAs] : []),
    ].map((details) => toKnownPerson(_id, { ...stay, ...details }));
  });
  return [
    ...formerResidents,
    ...keptStays
      .filter(({ isVacated, to }) => !isVacated || hasPassed(to))
      .map(({ _id: id, ...stay }) => ({ ...stay, id, isDeleted: true })),
    ...archivedContacts.flatMap((contact) => [
      ...listPredecessors(contact).filter(({ to }) => hasPassed(to)),
      ...(contact.name && hasPassed(contact.to)
        ? [toKnownPerson(contact.id, contact)]
        : []),
    ]),
  ];
}
