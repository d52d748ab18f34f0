/** Marketplace providers, and their roles in the buildings that have admitted them. */
import type { Tx } from "#backbone";
import type { IamDeps } from "../deps.ts";
import { roleGrant } from "../model.ts";
import { changeRole } from "./change-role.ts";

const PROVIDERS = "provider_places";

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
  { sessionChanged }: IamDeps,
  { providerId, userId, buildingIds, version }: Placing,
  actorId: string,
): Promise<void> {
  const providers = tx.collection<ProviderDoc>(PROVIDERS);
  const known = await providers.findOne({ _id: providerId });
  if (known && known.version >= version) return;
  await providers.updateOne(
    { _id: providerId },
    { $set: { buildingIds, version } },
    { upsert: true },
  );
  if (userId === null) return;
  const before = known?.buildingIds ?? [];
  const granted = buildingIds.filter((id) => !before.includes(id));
  const revoked = before.filter((id) => !buildingIds.includes(id));
  let isChanged = false;
  for (const id of granted)
    isChanged =
      (await changeRole(tx, userId, {
        grant: roleGrant("provider", id),
        to: "granted",
        actorId,
      })) || isChanged;
  for (const id of revoked)
    isChanged =
      (await changeRole(tx, userId, {
        grant: roleGrant("provider", id),
        to: "revoked",
        actorId,
      })) || isChanged;
  if (isChanged) tx.afterCommit(() => sessionChanged(userId));
}
