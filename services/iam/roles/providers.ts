/** Marketplace providers, and their roles in the buildings that have admitted them. */

import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import type { IamDeps } from "../deps.ts";
import { roleGrant } from "../model.ts";
import { appoint, dismiss } from "./appointments.ts";

const providers = declareCollection<ProviderDoc>("provider_places");

/** The latest state known from the marketplace. */
interface ProviderDoc {
  /** providerId */
  _id: string;
  buildingIds: string[];
  version: number;
}

interface Placing {
  providerId: string;
  /** null: they have deleted their account. */
  userId: string | null;
  buildingIds: string[];
  /** Version of the provider, because events may arrive late. */
  version: number;
}

export async function placeProvider(
  tx: Tx<"iam">,
  deps: IamDeps,
  { providerId, userId, buildingIds, version }: Placing,
  actorId: string,
): Promise<void> {
  const known = await providers(tx).findOne({ _id: providerId });
  if (known && known.version >= version) return;
  await providers(tx).updateOne(
    { _id: providerId },
    { $set: { buildingIds, version } },
    { upsert: true },
  );
  if (userId === null) return;
  const before = known?.buildingIds ?? [];
  const granted = buildingIds.filter((id) => !before.includes(id));
  const revoked = before.filter((id) => !buildingIds.includes(id));
  const at = (id: string) =>
    ({ grant: roleGrant("provider", id), actorId, followsAdmission: true }) as const;
  for (const id of granted) await appoint(tx, deps, userId, at(id));
  for (const id of revoked) await dismiss(tx, deps, userId, at(id));
}
