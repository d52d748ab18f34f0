/**
 * Gives the manager role to each building's main manager (its `managerId`), and revokes the role from the predecessor.
 */

import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import type { IamDeps } from "../deps.ts";
import { buildRoleGrant } from "../model.ts";
import { appoint, dismiss } from "./appointments.ts";

export const managers = declareCollection<ManagerDoc>("building_managers");

/** A copy of a building's main manager, taken from the residency service's latest event. */
export interface ManagerDoc {
  /** The building's id. */
  _id: string;
  managerId: string;
  version: number;
}

interface ManagerUpdate {
  buildingId: string;
  managerId: string;
  /** The building's version, which is used to ignore events that arrive out of order. */
  version: number;
}

export async function syncMainManager(
  tx: Tx<"iam">,
  deps: IamDeps,
  { buildingId, managerId, version }: ManagerUpdate,
  actorId: string,
): Promise<void> {
  const storedManager = await managers(tx).findOne({ _id: buildingId });
  if (storedManager && storedManager.version >= version) return;
  await managers(tx).updateOne(
    { _id: buildingId },
    { $set: { managerId, version } },
    { upsert: true },
  );
  if (storedManager?.managerId === managerId) return;
  const grant = buildRoleGrant("manager", buildingId);
  await appoint(tx, deps, managerId, { grant, actorId });
  if (storedManager) await dismiss(tx, deps, storedManager.managerId, { grant, actorId });
}
