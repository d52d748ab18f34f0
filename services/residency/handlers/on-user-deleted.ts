import type { HandlersOf } from "#backbone";
import { eraseOrAwaitName } from "../contacts/erase-login.ts";
import { revokeCodesAndInvitations } from "../contacts/revoke-admissions.ts";
import { holdings } from "../leaving/holdings.ts";
import { ACCOUNT_DELETED } from "../model.ts";
import { codes, residencies } from "../repository.ts";

export const onUserDeleted = {
  /** Ends the deleted user's residencies, and revokes the codes and invitations that the user created as a manager. */
  "user.deleted": async ({ payload: { userId } }, tx) => {
    await residencies(tx).updateMany(
      { userId, reason: { $ne: ACCOUNT_DELETED } },
      { $set: { reason: null } },
    );
    for (const { list } of holdings) {
      const items = await list(tx, [userId], tx.now);
      for (const buildingId of new Set(items.map((item) => item.buildingId)))
        await revokeCodesAndInvitations(tx, { userId, buildingId, actorId: userId });
    }
    await codes(tx).updateMany({ createdBy: userId }, { $unset: { createdBy: "" } });
    await eraseOrAwaitName(tx, userId);
  },
} satisfies HandlersOf<"residency">;
