import type { HandlersOf } from "#backbone";
import { eraseLoginSoon } from "../contacts/erase-login.ts";
import { endWaysIn } from "../contacts/revoke-admissions.ts";
import { ACCOUNT_DELETED } from "../model.ts";
import { codes, residencies } from "../repository.ts";

export const onUserDeleted = {
  /** Ends the person's residencies and what they have set up as a manager. */
  "user.deleted": async ({ payload: { userId } }, tx) => {
    await residencies(tx).updateMany(
      { userId, reason: { $ne: ACCOUNT_DELETED } },
      { $set: { reason: null } },
    );
    await endWaysIn(tx, {
      userId,
      actorId: userId,
      lost: async (all) => [...new Set(all)],
    });
    await codes(tx).updateMany({ createdBy: userId }, { $unset: { createdBy: "" } });
    await eraseLoginSoon(tx, userId);
  },
} satisfies HandlersOf<"residency">;
