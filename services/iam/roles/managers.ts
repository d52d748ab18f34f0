/** The manager named by a building, and the corresponding role. */

import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import type { IamDeps } from "../deps.ts";
import { roleGrant } from "../model.ts";
import { appoint, dismiss } from "./appointments.ts";

export const managers = declareCollection<ManagerDoc>("building_managers");

/** The latest state known from residency. */
export interface ManagerDoc {
  /** buildingId */
  _id: string;
  managerId: string;
  version: number;
}

interface Naming {
  buildingId: string;
  managerId: string;
  /** Version of the building, because events may arrive late. */
  version: number;
}

export async function nameManager(
  tx: Tx<"iam">,
  deps: IamDeps,
  { buildingId, managerId, version }: Naming,
  actorId: string,
): Promise<void> {
  const known = await managers(tx).findOne({ _id: buildingId });
  if (known && known.version >= version) return;
  await managers(tx).updateOne(
    { _id: buildingId },
    { $set: { managerId, version } },
    { upsert: true },
  );
  if (known?.managerId === managerId) return;
  const grant = roleGrant("manager", buildingId);
  await appoint(tx, deps, managerId, { grant, actorId });
  if (known) await dismiss(tx, deps, known.managerId, { grant, actorId });
}
