/** The branding of the building in whose name an e-mail is sent: name, logo and sender. */

import type { BuildingBrand } from "../channels/channel.ts";
import type { BatchedReads } from "../repository.ts";
import type { AppearanceDoc } from "./appearance.ts";

export const viewAppearance = (buildingId: string, doc: AppearanceDoc | null) => ({
  buildingId,
  senderName: doc?.senderName ?? null,
  hasLogo: doc?.logo !== undefined,
  version: doc?.version ?? 0,
});

/**
 * Loads the name, sender name and logo for a building's e-mails. Returns null if no building is given or its name is
 * unknown.
 */
export async function loadBuildingBrand(
  read: BatchedReads,
  buildingId: string | undefined,
): Promise<BuildingBrand | null> {
  if (buildingId === undefined) return null;
  const [building, appearance] = await Promise.all([
    read.building(buildingId),
    read.appearance(buildingId),
  ]);
  if (!building?.name) return null;
  const logo = appearance?.logo ? Buffer.from(appearance.logo.buffer) : null;
  return { name: building.name, senderName: appearance?.senderName ?? null, logo };
}
