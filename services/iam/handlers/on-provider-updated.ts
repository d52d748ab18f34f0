import type { HandlersOf } from "#backbone";
import { syncProviderRoles } from "../roles/providers.ts";

export const onProviderUpdated = {
  /**
   * Gives a tradesperson the role `provider` in each building that has admitted them, and revokes it where the
   * admission has ended.
   */
  "provider.updated": async ({ payload }, tx, { deps }) => {
    const { providerId, userId, buildingIds, version, actorId } = payload;
    await syncProviderRoles(
      tx,
      deps,
      { providerId, userId, buildingIds, version },
      actorId,
    );
  },
} satisfies HandlersOf<"iam">;
