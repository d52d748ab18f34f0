import type { HandlersOf } from "#backbone";
import { buildSecondErasureJob } from "#backbone/support";
import { forgetOwner } from "../repository.ts";

export const onUserDeleted = {
  "user.deleted": async ({ payload: { userId } }, tx) => {
    await forgetOwner(tx, userId);
    await tx.schedule(buildSecondErasureJob(userId, tx.now));
  },
} satisfies HandlersOf<"search">;
