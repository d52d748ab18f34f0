/**
 * Finds the buildings that a person has stopped managing. Services use this to end what the person has set up as a
 * manager, such as a webhook.
 */

import type { Call } from "#backbone";
import type { PayloadOf } from "#shared/contract";

type RoleChange = PayloadOf<"user.role_changed">;

/**
 * Returns whether the change revokes the role `manager` or `admin`. Administrators count because they manage every
 * building.
 */
export const revokesManagerRights = ({ change, role }: RoleChange): boolean =>
  change === "revoked" && (role === "manager" || role === "admin");

/**
 * Returns the ids among `buildingIds` that the role change concerns, and that the person can't manage now. It asks the
 * iam service for the current roles, because the person may manage a building through another role, or may have got the
 * role back.
 */
export async function findNoLongerManagedBuildings(
  call: Call,
  { userId, buildingId: changedBuildingId }: Pick<RoleChange, "userId" | "buildingId">,
  buildingIds: Iterable<string>,
): Promise<string[]> {
  const affectedIds = [...new Set(buildingIds)].filter(
    (id) => changedBuildingId === null || changedBuildingId === id,
  );
  const responses = await Promise.all(
    affectedIds.map((buildingId) =>
      call("iam.hasRole", { userId, buildingId, roles: ["manager"] }),
    ),
  );
  return affectedIds.filter((_, index) => !responses[index]?.allowed);
}
