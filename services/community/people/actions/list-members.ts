import type { Db, Filter } from "mongodb";
import { ForbiddenError } from "#backbone/basics";
import { RIGHTS } from "#shared/access/rights";
import { type Actor, belongsTo, buildingsOf, isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { nameKey } from "#shared/text/name-key";
import { people } from "../../repository.ts";
import { resolveBuildingId } from "../../texts/resolve-building.ts";
import { listUnitIds, type PersonDoc, viewMember } from "../people.ts";

export const listMembers = implement(
  "community.listMembers",
  async ({ params, actor, store }) => {
    const { q: query, unitId, staff: onlyStaff, everywhere, ...request } = params;
    if (everywhere) return listColleagues(store.db, actor, request);
    const buildingId = resolveBuildingId(actor, params.buildingId, "visit");
    if (unitId !== undefined && !isStaffOf(actor, buildingId))
      throw new ForbiddenError("Only the building's staff may list a unit's residents.");
    const verifiedResidency = { buildingId, state: "verified" as const };
    const memberFilter: Filter<PersonDoc> = {
      deleted: false,
      ...((onlyStaff || !belongsTo(actor, buildingId)) && {
        roles: {
          $elemMatch: { buildingId, granted: true, role: { $in: RIGHTS.desk } },
        },
      }),
      ...(unitId === undefined
        ? {
            $or: [
              { residencies: { $elemMatch: verifiedResidency } },
              { roles: { $elemMatch: { buildingId, granted: true } } },
            ],
          }
        : { residencies: { $elemMatch: { ...verifiedResidency, unitId } } }),
    };
    const filter =
      query === undefined
        ? memberFilter
        : {
            $and: [
              memberFilter,
              { _id: { $in: await findIdsByName(store.db, memberFilter, query) } },
            ],
          };
    return findPage(people(store.db), filter, request, (person) => ({
      ...viewMember(person, buildingId),
      ...(isStaffOf(actor, buildingId) && { unitIds: listUnitIds(person, buildingId) }),
    }));
  },
);

function listColleagues(db: Db, actor: Actor, request: Parameters<typeof findPage>[2]) {
  const ownIds = buildingsOf(actor, "desk");
  const buildingId = ownIds === "all" ? { $gt: "" } : { $in: ownIds };
  const filter = {
    deleted: false,
    roles: { $elemMatch: { buildingId, granted: true, role: { $in: RIGHTS.desk } } },
  };
  return findPage(people(db), filter, request, ({ _id: userId, displayName, roles }) => {
    const grants = roles.flatMap(({ role, buildingId, granted }) =>
      granted &&
      buildingId &&
      (role === "staff" || role === "manager") &&
      isStaffOf(actor, buildingId)
        ? [{ role, buildingId }]
        : [],
    );
    return {
      userId,
      displayName,
      roles: [...new Set(grants.map(({ role }) => role))],
      buildingIds: [...new Set(grants.map(({ buildingId }) => buildingId))],
    };
  });
}

/**
 * Returns the ids of the members whose name has a word that begins with the query. Names are normalised before the
 * comparison, so that "o'neil" finds "O’Neil". A MongoDB regular expression can't normalise names, so they are filtered
 * in memory.
 */
async function findIdsByName(
  db: Db,
  memberFilter: Filter<PersonDoc>,
  query: string,
): Promise<string[]> {
  const queryKey = nameKey(query);
  const hasMatchingWord = (key: string): boolean =>
    key.startsWith(queryKey) ||
    key.includes(` ${queryKey}`) ||
    key.includes(`-${queryKey}`);
  const candidates = await people(db)
    .find(memberFilter, { projection: { displayName: 1 } })
    .toArray();
  return candidates
    .filter(({ displayName }) => hasMatchingWord(nameKey(displayName)))
    .map(({ _id }) => _id);
}
