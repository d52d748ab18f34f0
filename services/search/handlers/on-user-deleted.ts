import type { HandlersOf } from "#backbone";
import { forgetOnceMore } from "#backbone/support";
import { forgetOwner } from "../repository.ts";

export const onUserDeleted = {
  "user.deleted": async ({ payload: { userId } }, tx) => {
    await forgetOwner(tx, userId);
    await tx.schedule(forgetOnceMore(userId, tx.now));
  },
} satisfies HandlersOf<"search">;
