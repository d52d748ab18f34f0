import type { Call } from "#backbone";

/**
 * Returns true if the user has the role `staff` or `manager` in the building. Only such users can be assigned tickets,
 * and keep their assignments.
 */
export async function isAssignable(
  call: Call,
  userId: string,
  buildingId: string,
): Promise<boolean> {
  const { allowed } = await call("iam.hasRole", {
    userId,
    buildingId,
    roles: ["staff", "manager"],
  });
  return allowed;
}
