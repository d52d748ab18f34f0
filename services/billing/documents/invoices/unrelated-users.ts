/**
 * Managers may charge only users who have a connection to their building. Otherwise, a manager could learn any user's
 * name by writing an invoice to their id.
 */
import type { Call } from "#backbone";

/** Returns the first of the users who neither works in the building nor is a past, present or future resident of it. */
export async function findUnrelatedUser(
  call: Call,
  buildingId: string,
  userIds: string[],
): Promise<string | undefined> {
  if (userIds.length === 0) return undefined;
  const residents = new Set(
    (await call("residency.everResident", { buildingId, userIds })).userIds,
  );
  for (const userId of new Set(userIds)) {
    if (residents.has(userId)) continue;
    const { allowed } = await call("iam.hasRole", {
      userId,
      buildingId,
      roles: ["manager", "staff", "provider"],
    });
    if (!allowed) return userId;
  }
  return undefined;
}
