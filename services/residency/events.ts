/** Publishes events of residency. */

import type { Tx } from "#backbone";
import { aggregateOf } from "#shared/fields";
import type { BuildingDoc, CodeDoc, ResidencyDoc, UnitDoc } from "./model.ts";
import { residencies, units } from "./repository.ts";

type ResidencyTx = Tx<"residency">;

const about = (residency: ResidencyDoc) => ({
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

export function publishBuildingStep(
  tx: ResidencyTx,
  step: "building.retired" | "building.restored",
  building: BuildingDoc,
  actorId: string,
): void {
  tx.publish(
    step,
    { buildingId: building._id, actorId, version: building.version },
    aggregateOf(building),
  );
}

const aboutUnit = (
  { _id, buildingId, name, floor, share = null, version }: UnitDoc,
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

export function publishUnitStep(
  tx: ResidencyTx,
  step: "unit.created" | "unit.retired" | "unit.restored",
  unit: UnitDoc,
  actorId: string,
): void {
  tx.publish(step, aboutUnit(unit, actorId), aggregateOf(unit));
}

export function publishUnitUpdated(
  tx: ResidencyTx,
  unit: UnitDoc,
  actorId: string,
  changed: readonly string[],
): void {
  tx.publish(
    "unit.updated",
    { ...aboutUnit(unit, actorId), changed: [...changed] },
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

export interface ListChange {
  added?: number;
  changed?: number;
  removed?: number;
}

/** Publishes nothing if nothing has changed. */
export function publishListUpdated(
  tx: ResidencyTx,
  buildingId: string,
  actorId: string,
  change: ListChange,
): void {
  const { added = 0, changed = 0, removed = 0 } = change;
  if (added + changed + removed > 0)
    tx.publish("contact_list.updated", { buildingId, added, changed, removed, actorId });
}

/** A new claim. If its status is pending, a manager must decide. */
export function publishCreated(
  tx: ResidencyTx,
  residency: ResidencyDoc,
  { name: unitName }: Pick<UnitDoc, "name">,
): void {
  const { actorId: _, ...head } = about(residency);
  const { relation, status } = residency;
  if (status === "upcoming") return;
  tx.publish(
    "residency.created",
    { ...head, unitName, relation, status },
    aggregateOf(residency),
  );
}

/** No manager has decided about the claim for days. */
export function publishWaiting(
  tx: ResidencyTx,
  residency: ResidencyDoc,
  { name: unitName }: Pick<UnitDoc, "name">,
): void {
  const { actorId: _, ...head } = about(residency);
  tx.publish("residency.waiting", { ...head, unitName }, aggregateOf(residency));
}

/** The residency is verified, from now or from a later day. */
export function publishAdmitted(
  tx: ResidencyTx,
  residency: ResidencyDoc,
  unit: UnitDoc,
  timeZone: string,
): void {
  const { relation, method, userId, buildingId, status, from } = residency;
  if (status === "upcoming" && from) {
    tx.publish(
      "residency.planned",
      { ...about(residency), relation, from },
      aggregateOf(residency),
    );
    return;
  }
  const verified = {
    ...about(residency),
    unitName: unit.name,
    timeZone,
    relation,
    method: method ?? "review",
  };
  tx.publish("resident.verified", verified, aggregateOf(residency));
  const assigned = {
    unitId: unit._id,
    unitName: unit.name,
    buildingId,
    userId,
    relation,
    from: tx.now.toISOString(),
  };
  tx.publish("unit.assigned_to_user", assigned, aggregateOf(residency));
}

export function publishStayUpdated(tx: ResidencyTx, residency: ResidencyDoc): void {
  const { relation, status, from = null, to = null } = residency;
  tx.publish(
    "residency.updated",
    { ...about(residency), relation, status, from, to },
    aggregateOf(residency),
  );
}

/**
 * Also reads the person's other residencies, so that somebody who moves within the building is not told that they have
 * left.
 */
export async function publishUnverified(
  tx: ResidencyTx,
  residency: ResidencyDoc,
  reason: "rejected" | "ended" | "revoked",
): Promise<void> {
  const { userId, unitId, buildingId, reason: explanation } = residency;
  const unit = await units(tx).findOne({ _id: unitId });
  const elsewhere = { userId, buildingId, unitId: { $ne: unitId } };
  const home = await residencies(tx).findOne({ ...elsewhere, status: "verified" });
  const told = {
    reason,
    explanation,
    stays: home !== null,
    ...(residency.isContinued && { isContinued: true }),
  };
  tx.publish(
    "resident.unverified",
    { ...about(residency), ...(unit && { unitName: unit.name }), ...told },
    aggregateOf(residency),
  );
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
