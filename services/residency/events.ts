/** Builds and publishes the events of the residency service. */

import type { Tx } from "#backbone";
import { aggregateOf } from "#shared/fields";
import type { BuildingDoc, CodeDoc, ResidencyDoc, UnitDoc } from "./model.ts";
import { residencies, units } from "./repository.ts";

type ResidencyTx = Tx<"residency">;

export const buildResidencyPayload = (residency: ResidencyDoc) => ({
  residencyId: residency._id,
  userId: residency.userId,
  unitId: residency.unitId,
  buildingId: residency.buildingId,
  actorId: residency.actorId,
  version: residency.version,
});

export function publishBuildingUpdated(
  tx: ResidencyTx,
  building: BuildingDoc,
  actorId: string,
  changed: readonly string[],
  previousTimeZone?: string,
): void {
  const { _id: buildingId, name, address, timeZone, managerId, version } = building;
  const payload = {
    buildingId,
    name,
    address,
    timeZone,
    managerId,
    actorId,
    version,
    changed: [...changed],
    ...(previousTimeZone !== undefined && { previousTimeZone }),
  };
  tx.publish("building.updated", payload, aggregateOf(building));
}

export function publishBuildingEvent(
  tx: ResidencyTx,
  eventType: "building.retired" | "building.restored",
  building: BuildingDoc,
  actorId: string,
): void {
  tx.publish(
    eventType,
    { buildingId: building._id, actorId, version: building.version },
    aggregateOf(building),
  );
}

const buildUnitPayload = (
  { _id, buildingId, name, floor, share, version }: UnitDoc,
  actorId: string,
) => ({
  unitId: _id,
  buildingId,
  name,
  floor,
  share,
  actorId,
  version,
});

export function publishUnitEvent(
  tx: ResidencyTx,
  eventType: "unit.created" | "unit.retired" | "unit.restored",
  unit: UnitDoc,
  actorId: string,
): void {
  tx.publish(eventType, buildUnitPayload(unit, actorId), aggregateOf(unit));
}

export function publishUnitUpdated(
  tx: ResidencyTx,
  unit: UnitDoc,
  actorId: string,
  changed: readonly string[],
): void {
  tx.publish(
    "unit.updated",
    { ...buildUnitPayload(unit, actorId), changed: [...changed] },
    aggregateOf(unit),
  );
}

export function publishCodeCreated(
  tx: ResidencyTx,
  code: CodeDoc,
  buildingId: string,
  actorId: string,
): void {
  const { _id: codeId, unitId, maxUses, expiresAt } = code;
  const payload = {
    codeId,
    unitId,
    buildingId,
    maxUses,
    expiresAt: expiresAt.toISOString(),
    actorId,
  };
  tx.publish("unit_code.created", payload, { aggregateId: codeId, aggregateVersion: 1 });
}

export interface ContactListChange {
  added?: number;
  changed?: number;
  removed?: number;
}

/** Publishes how many contacts were added, changed and removed. Publishes nothing if all three counts are 0. */
export function publishContactListUpdated(
  tx: ResidencyTx,
  buildingId: string,
  actorId: string,
  change: ContactListChange,
): void {
  const { added = 0, changed = 0, removed = 0 } = change;
  if (added + changed + removed > 0)
    tx.publish("contact_list.updated", { buildingId, added, changed, removed, actorId });
}

/**
 * Publishes `residency.created` for a new residency, unless it only begins on a later day. The status `pending` means
 * that a manager must still approve it.
 */
export function publishCreated(
  tx: ResidencyTx,
  residency: ResidencyDoc,
  { name: unitName }: Pick<UnitDoc, "name">,
): void {
  const { actorId: _, ...payload } = buildResidencyPayload(residency);
  const { relation, status } = residency;
  if (status === "upcoming") return;
  tx.publish(
    "residency.created",
    { ...payload, unitName, relation, status },
    aggregateOf(residency),
  );
}

/** Publishes `residency.waiting`, which reminds the managers of a request to join that nobody has decided yet. */
export function publishDecisionReminder(
  tx: ResidencyTx,
  residency: ResidencyDoc,
  { name: unitName }: Pick<UnitDoc, "name">,
): void {
  const { actorId: _, ...payload } = buildResidencyPayload(residency);
  tx.publish("residency.waiting", { ...payload, unitName }, aggregateOf(residency));
}

/**
 * Publishes that a residency was approved: `residency.planned` if it begins on a later day, and otherwise
 * `resident.verified` and `unit.assigned_to_user`.
 */
export function publishApproved(
  tx: ResidencyTx,
  residency: ResidencyDoc,
  unit: UnitDoc,
  timeZone: string,
): void {
  const { relation, method, userId, buildingId, status, from, interruptedAt } = residency;
  if (status === "upcoming" && from) {
    tx.publish(
      "residency.planned",
      { ...buildResidencyPayload(residency), relation, from },
      aggregateOf(residency),
    );
    return;
  }
  const verifiedPayload = {
    ...buildResidencyPayload(residency),
    unitName: unit.name,
    timeZone,
    relation,
    method: method ?? "review",
    ...(interruptedAt && { interruptedAt: interruptedAt.toISOString() }),
  };
  tx.publish("resident.verified", verifiedPayload, aggregateOf(residency));
  const assignedPayload = {
    unitId: unit._id,
    unitName: unit.name,
    buildingId,
    userId,
    relation,
    from: tx.now.toISOString(),
  };
  tx.publish("unit.assigned_to_user", assignedPayload, aggregateOf(residency));
}

export function publishStayUpdated(tx: ResidencyTx, residency: ResidencyDoc): void {
  const { relation, status, from = null, to = null } = residency;
  tx.publish(
    "residency.updated",
    { ...buildResidencyPayload(residency), relation, status, from, to },
    aggregateOf(residency),
  );
}

/**
 * Publishes that saved residencies were rejected, ended or revoked. Each event says whether the user still lives in
 * another unit of the building, so that somebody who moves within the building is not told that they have left.
 */
export async function publishResidenciesClosed(
  tx: ResidencyTx,
  closedResidencies: readonly ResidencyDoc[],
  reason: "rejected" | "ended" | "revoked",
): Promise<void> {
  if (closedResidencies.length === 0) return;
  const unitDocs = await units(tx)
    .find({ _id: { $in: closedResidencies.map(({ unitId }) => unitId) } })
    .toArray();
  const unitNames = new Map(unitDocs.map(({ _id, name }) => [_id, name]));
  const homes = await residencies(tx)
    .find({
      userId: { $in: closedResidencies.map(({ userId }) => userId) },
      status: "verified",
    })
    .toArray();
  const homesByUser = Map.groupBy(homes, ({ userId }) => userId);
  for (const residency of closedResidencies) {
    const { userId, unitId, buildingId, reason: explanation } = residency;
    const unitName = unitNames.get(unitId);
    const stays = (homesByUser.get(userId) ?? []).some(
      (home) => home.buildingId === buildingId && home.unitId !== unitId,
    );
    tx.publish(
      "resident.unverified",
      {
        ...buildResidencyPayload(residency),
        ...(unitName !== undefined && { unitName }),
        reason,
        explanation,
        stays,
        ...(residency.isContinued && { isContinued: true }),
      },
      aggregateOf(residency),
    );
  }
}

export function publishCodeRevoked(
  tx: ResidencyTx,
  { _id: codeId, unitId }: CodeDoc,
  buildingId: string,
  actorId: string,
): void {
  tx.publish(
    "unit_code.revoked",
    { codeId, unitId, buildingId, actorId },
    { aggregateId: codeId },
  );
}
