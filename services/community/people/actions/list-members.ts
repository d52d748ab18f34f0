import type { Db, Filter } from "mongodb";
import { ForbiddenError } from "#backbone/basics";
import { RIGHTS } from "#shared/access/rights";
import { belongsTo, isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { nameKey } from "#shared/text/name-key";
import { people } from "../../repository.ts";
import { placeOf } from "../../texts/place.ts";
import { type PersonDoc, unitsOf, viewMember } from "../people.ts";

export const listMembers = implement(
  "community.listMembers",
  async ({ params, actor, store }) => {
    const { q, unitId, staff, ...request } = params;
    const buildingId = placeOf(actor, params.buildingId, "visit");
    if (unitId !== undefined && !isStaffOf(actor, buildingId))
      throw new ForbiddenError("Only the building's staff may list a unit's residents.");
    const living = { buildingId, state: "verified" as const };
    const members: Filter<PersonDoc> = {
      deleted: false,
      ...((staff || !belongsTo(actor, buildingId)) && {
        roles: {
          $elemMatch: { buildingId, granted: true, role: { $in: RIGHTS.desk } },
        },
      }),
      ...(unitId === undefined
        ? {
            $or: [
              { residencies: { $elemMatch: living } },
              { roles: { $elemMatch: { buildingId, granted: true } } },
            ],
          }
        : { residencies: { $elemMatch: { ...living, unitId } } }),
    };
    const filter =
      q === undefined
        ? members
        : { $and: [members, { _id: { $in: await named(store.db, members, q) } }] };
    return findPage(people(store.db), filter, request, (person) => ({
      ...viewMember(person, buildingId),
      ...(isStaffOf(actor, buildingId) && { unitIds: unitsOf(person, buildingId) }),
    }));
  },
);

/**
 * Finds people by the beginning of a word in their name. Names are compared by key, which a regular expression can't
 * do.
 */
async function named(db: Db, members: Filter<PersonDoc>, q: string): Promise<string[]> {
  const asked = nameKey(q);
  const begins = (key: string): boolean =>
    key.startsWith(asked) || key.includes(` ${asked}`) || key.includes(`-${asked}`);
  const all = await people(db)
    .find(members, { projection: { displayName: 1 } })
    .toArray();
  return all
    .filter(({ displayName }) => begins(nameKey(displayName)))
    .map(({ _id }) => _id);
}
