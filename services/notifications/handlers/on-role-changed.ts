import type { HandlersOf } from "#backbone";
import { putRole } from "../directory/directory.ts";
import { scheduleAccessChecks } from "../withdrawal/withdraw.ts";

export const onRoleChanged = {
  /** Stores the user's role in a building, because staff and managers also receive its announcements and emergencies. */
  "user.role_changed": async ({ payload }, tx) => {
    const { userId, role, buildingId, change, version } = payload;
    if (change === "revoked") await scheduleAccessChecks(tx, { userId });
    if (buildingId === null) return;
    const _id = `${userId}/${buildingId}/${role}`;
    await putRole(tx, {
      _id,
      userId,
      buildingId,
      role,
      held: change === "granted",
      version,
    });
  },
} satisfies HandlersOf<"notifications">;
