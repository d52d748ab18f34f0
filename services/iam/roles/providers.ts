/** Gives the marketplace's providers (tradespeople) the role `provider` in the buildings that have admitted them. */

import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import type { IamDeps } from "../deps.ts";
import { buildRoleGrant } from "../model.ts";
import { appoint, dismiss } from "./appointments.ts";

const providers = declareCollection<ProviderDoc>("provider_places");

/** A copy of the buildings that have admitted a provider, taken from the marketplace's latest event. */
interface ProviderDoc {
  /** The provider's id. */
  _id: string;
  buildingIds: string[];
  version: number;
}

interface ProviderUpdate {
  providerId: string;
  /** The provider's user account, or null if it was deleted. */
  userId: string | null;
  buildingIds: string[];
  /** The provider's version, which is used to ignore events that arrive out of order. */
  version: number;
}

export async function syncProviderRoles(
  tx: Tx<"iam">,
  deps: IamDeps,
  { providerId, userId, buildingIds, version }: ProviderUpdate,
  actorId: string,
): Promise<void> {
  const storedProvider = await providers(tx).findOne({ _id: providerId });
  if (storedProvider && storedProvider.version >= version) return;
  await providers(tx).updateOne(
    { _id: providerId },
    { $set: { buildingIds, version } },
    { upsert: true },
  );
  if (userId === null) return;
  const previousIds = storedProvider?.buildingIds ?? [];
  const addedIds = buildingIds.filter((id) => !previousIds.includes(id));
  const removedIds = previousIds.filter((id) => !buildingIds.includes(id));
  const buildAppointment = (id: string) =>
    ({ grant: buildRoleGrant("provider", id), actorId, followsAdmission: true }) as const;
  for (const id of addedIds) await appoint(tx, deps, userId, buildAppointment(id));
  for (const id of removedIds) await dismiss(tx, deps, userId, buildAppointment(id));
}
