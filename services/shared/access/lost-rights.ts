/** For services that end what somebody has set up as a manager, when that right ends. */

import type { Call } from "#backbone";
import type { PayloadOf } from "#shared/contract";

type RoleChange = PayloadOf<"user.role_changed">;

/** Administrators manage every building. */
export const endsManaging = ({ change, role }: RoleChange): boolean =>
  change === "revoked" && (role === "manager" || role === "admin");

/**
 * Those of the buildings that the change has taken from the person. iam is asked, because they may still manage them by
 * another role, or manage them again.
 */
export async function lostAmong(
  call: Call,
  { userId, buildingId: concerned }: Pick<RoleChange, "userId" | "buildingId">,
  buildingIds: Iterable<string>,
): Promise<string[]> {
  const asked = [...new Set(buildingIds)].filter(
    (id) => concerned === null || concerned === id,
  );
  const answers = await Promise.all(
    asked.map((buildingId) =>
      call("iam.hasRole", { userId, buildingId, roles: ["manager"] }),
    ),
  );
  return asked.filter((_, index) => !answers[index]?.allowed);
}
