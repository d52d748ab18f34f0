/** Managers can charge only accounts that have to do with their building. Otherwise any id would reveal a name. */
import type { Call } from "#backbone";

/** Returns the first account that does not work in the building, and does not live there now, earlier or soon. */
export async function strangerAmong(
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
