import type { HandlersOf } from "#backbone";
import { things } from "../repository.ts";

export const onUserDeleted = {
  /** Things remain under "former resident". All writes use `tx`, so they are committed together with the inbox entry. */
  "user.deleted": async ({ payload }, tx) => {
    await things(tx).updateMany({ ownerId: payload.userId }, { $set: { ownerId: null } });
  },
} satisfies HandlersOf<"things">;
