import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { publishSecurityChanged } from "../../events.ts";
import { type SessionDoc, viewSession } from "../../model.ts";
import { endSession as end, sessions } from "../../repository.ts";

export const listSessions = implement(
  "iam.listSessions",
  ({ params, actor, store, now }) => {
    const activeFilter = { userId: actor.userId, endedAt: null, expiresAt: { $gt: now } };
    const view = (session: SessionDoc) => ({
      ...viewSession(session),
      current: session._id === actor.sessionId,
    });
    return findPage(sessions(store.db), activeFilter, params, view);
  },
);

export const endSession = implement(
  "iam.endSession",
  async ({
    deps: { invalidateActorCache },
    params: { id },
    actor: { userId },
    store,
  }) => {
    await store.inTransaction(async (tx) => {
      const session = await sessions(tx).findOne({ _id: id, userId, endedAt: null });
      if (!session) throw new NotFoundError("The session");
      await end(tx, id);
      publishSecurityChanged(tx, userId, "session_ended", { sessionId: id });
    });
    invalidateActorCache(userId);
    return {};
  },
);
