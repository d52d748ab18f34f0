import type { HandlersOf } from "#backbone";
import { putRole } from "../directory/directory.ts";
import { rightsEnded } from "../withdrawal/withdraw.ts";

export const onRoleChanged = {
  /** Staff also receive announcements and emergencies. */
  "user.role_changed": async ({ payload }, tx) => {
    const { userId, role, buildingId, change, version } = payload;
    if (change === "revoked") await rightsEnded(tx, { userId });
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
