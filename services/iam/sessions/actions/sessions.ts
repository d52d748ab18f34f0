import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { type SessionDoc, viewSession } from "../../model.ts";
import { sessions } from "../../repository.ts";
import { endSession as end } from "../end-access.ts";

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
    if (!(await store.inTransaction((tx) => end(tx, userId, id))))
      throw new NotFoundError("The session");
    invalidateActorCache(userId);
    return {};
  },
);
