import type { HandlersOf } from "#backbone";
import { things } from "../repository.ts";

export const onUserDeleted = {
  /**
   * Keeps a deleted user's things, but removes the user as their owner. The write uses `tx`, so it is committed
   * together with the record that this event has been handled.
   */
  "user.deleted": async ({ payload }, tx) => {
    await things(tx).updateMany({ ownerId: payload.userId }, { $set: { ownerId: null } });
  },
} satisfies HandlersOf<"things">;
