import { implement } from "#shared/domain/implement";
import { changeUser, endSession, endSessions } from "../../repository.ts";

export const logout = implement(
  "iam.logout",
  async ({ deps: { invalidateActorCache }, actor, store }) => {
    await store.inTransaction((tx) => endSession(tx, actor.sessionId));
    invalidateActorCache(actor.userId);
    return {};
  },
);

export const logoutAll = implement(
  "iam.logoutAll",
  async ({ deps: { invalidateActorCache }, actor, store }) => {
    await store.inTransaction(async (tx) => {
      await changeUser(tx, actor.userId, (user) => ({
        sessionVersion: user.sessionVersion + 1,
      }));
      await endSessions(tx, actor.userId);
    });
    invalidateActorCache(actor.userId);
    return {};
  },
);
