/** Internal actions with which other services look up residents. */
import { implement } from "#shared/domain/implement";
import { countByBuilding } from "#shared/mongo/count-by-building";
import { shareReads } from "#shared/mongo/share-reads";
import { getConfirmedFirstDay, type ResidencyDoc } from "../../model.ts";
import { buildings, PARTNER_REQUEST_FILTER, residencies } from "../../repository.ts";
import { endOfDay } from "../stay.ts";

/**
 * Returns those of the users who were ever approved as residents of the building. It checks the verification `method`
 * and not the status, because a withdrawn request to join has the status `ended` too.
 */
export const everResident = implement(
  "residency.everResident",
  async ({ params: { buildingId, userIds }, store: { db } }) => ({
    userIds: await residencies(db).distinct("userId", {
      buildingId,
      userId: { $in: userIds },
      method: { $ne: null },
    }),
  }),
);

export const homes = implement("residency.homes", async ({ params, store }) => {
  const residencyDocs = await residencies(store.db)
    .find({ ...params, status: "verified" })
    .sort({ _id: 1 })
    .toArray();
  return { unitIds: residencyDocs.map(({ unitId }) => unitId) };
});

export const ownersOf = implement(
  "residency.ownersOf",
  async ({ params: { buildingId }, store: { db } }) => {
    const ownersFilter = {
      buildingId,
      status: "verified" as const,
      relation: "owner" as const,
    };
    const residencyDocs = await residencies(db)
      .find(ownersFilter, { projection: { userId: 1 } })
      .toArray();
    return { userIds: [...new Set(residencyDocs.map(({ userId }) => userId))] };
  },
);

/** Loads a user's verified and pending residencies, newest first. An app that opens asks for them several times at once. */
const loadCurrentResidencies = shareReads(async (db, userIds: readonly string[]) => {
  const docs = await residencies(db)
    .find({ userId: { $in: userIds }, status: { $in: ["verified", "pending"] } })
    .sort({ userId: 1, _id: -1 })
    .toArray();
  const docsByUser = Map.groupBy(docs, ({ userId }) => userId);
  return userIds.map((userId) => docsByUser.get(userId) ?? []);
});

const isVerified = (doc: ResidencyDoc): doc is ResidencyDoc & { verifiedAt: Date } =>
  doc.status === "verified";

const MAX_PENDING_RESIDENCIES = 20;

export const pendingBuildings = implement(
  "residency.pendingBuildings",
  async ({ params: { userId }, store: { db } }) => {
    const claims = (await loadCurrentResidencies(db, userId))
      .filter(({ status }) => status === "pending")
      .slice(0, MAX_PENDING_RESIDENCIES);
    return { buildingIds: [...new Set(claims.map(({ buildingId }) => buildingId))] };
  },
);

export const countClaims = implement(
  "residency.countClaims",
  async ({ params: { buildingIds }, store: { db } }) => {
    const [countPending, countPartners] = await Promise.all([
      countByBuilding(residencies(db), buildingIds, { status: "pending" }),
      countByBuilding(residencies(db), buildingIds, PARTNER_REQUEST_FILTER),
    ]);
    return { counts: buildingIds.map((id) => countPending(id) + countPartners(id)) };
  },
);

/** A first day counts from its end, because the previous person may have been there for a part of it. */
export const residentSince = implement(
  "residency.residentSince",
  async ({ params: { userIds }, store: { db } }) => {
    const docsByUser = await Promise.all(
      [...new Set(userIds)].map((userId) => loadCurrentResidencies(db, userId)),
    );
    const residencyDocs = docsByUser.flat().filter(isVerified);
    const $in = residencyDocs.filter(getConfirmedFirstDay).map((doc) => doc.buildingId);
    const buildingDocs =
      $in.length > 0 ? await buildings(db).find({ _id: { $in } }).toArray() : [];
    return {
      homes: residencyDocs.map((residency) => {
        const { userId, buildingId, unitId, verifiedAt } = residency;
        const firstDay = getConfirmedFirstDay(residency);
        const timeZone = buildingDocs.find(({ _id }) => _id === buildingId)?.timeZone;
        const movedInAt =
          firstDay && timeZone ? endOfDay(firstDay, timeZone) : verifiedAt;
        const since = new Date(Math.min(+movedInAt, +verifiedAt));
        return { userId, buildingId, unitId, since: since.toISOString() };
      }),
    };
  },
);
