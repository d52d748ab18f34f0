import { implement } from "#shared/domain/implement";
import { endSession } from "../../repository.ts";

export const logout = implement(
  "iam.logout",
  async ({ deps: { sessionChanged }, actor, store }) => {
    await store.inTransaction((tx) => endSession(tx, actor.sessionId));
    sessionChanged(actor.userId);
    return {};
  },
);
