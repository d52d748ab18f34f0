import type { HandlersOf } from "#backbone";
import { placeProvider } from "../roles/providers.ts";

export const onProviderUpdated = {
  /** Providers have the role in all buildings that have admitted them. */
  "provider.updated": async ({ payload }, tx, { deps }) => {
    const { providerId, userId, buildingIds, version, actorId } = payload;
    await placeProvider(tx, deps, { providerId, userId, buildingIds, version }, actorId);
  },
} satisfies HandlersOf<"iam">;
