import { implement } from "#shared/domain/implement";
import { byId } from "#shared/mongo/by-id";
import { SessionEndedError } from "../errors.ts";
import { actorOf, asSecured } from "../model.ts";
import { sessions, users } from "../repository.ts";

/** Runs for every request: a cached result, or one signature check and one read, which simultaneous requests share. */
export const authenticate = implement(
  "iam.authenticate",
  async ({ deps, params, store, now }) => {
    const { secrets, cache, managersNeedSecondFactor } = deps;
    const cached = params.isFresh ? undefined : cache.get(params.token);
    if (cached) return cached;
    const { tokens } = await secrets();
    const { userId, sessionId, sessionVersion } = await tokens.readAccess(
      params.token,
      now,
    );
    const [session, user] = await Promise.all([
      byId(sessions(store.db))(sessionId),
      byId(users(store.db))(userId),
    ]);
    const ended =
      !session ||
      session.endedAt !== null ||
      session.expiresAt <= now ||
      session.userId !== userId;
    if (ended || !user || user.sessionVersion !== sessionVersion)
      throw new SessionEndedError();
    const actor = actorOf(managersNeedSecondFactor ? asSecured(user) : user, sessionId);
    cache.set(params.token, actor);
    return actor;
  },
);
