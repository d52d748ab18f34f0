import type { Actor } from "#shared/actor";
import { type ActionContext, implement } from "#shared/domain/implement";
import { createIdLoader } from "#shared/mongo/by-id";
import { SessionEndedError } from "../../errors.ts";
import { applySecondFactorRule, isSessionConfirmed, toActor } from "../../model.ts";
import { sessions, users } from "../../repository.ts";

/**
 * Returns the user of an access token, with their current roles. This runs for every request, so the result is cached
 * briefly. On a cache miss, concurrent requests share their database reads.
 */
export const authenticate = implement("iam.authenticate", async (context) => {
  const { cache } = context.deps;
  const { token, isFresh } = context.params;
  const cached = isFresh ? undefined : cache.get(token, context.now);
  return cached ?? cache.load(token, context.now, () => loadActor(context));
});

async function loadActor(context: ActionContext<"iam.authenticate">): Promise<Actor> {
  const { deps, params, store, now } = context;
  const { loadSecrets, managersNeedSecondFactor } = deps;
  const { tokens } = await loadSecrets();
  const { userId, sessionId, sessionVersion } = await tokens.readAccess(
    params.token,
    now,
  );
  const [session, user] = await Promise.all([
    createIdLoader(sessions(store.db))(sessionId),
    createIdLoader(users(store.db))(userId),
  ]);
  const hasEnded =
    !session ||
    session.endedAt !== null ||
    session.expiresAt <= now ||
    session.userId !== userId;
  if (hasEnded || !user || user.sessionVersion !== sessionVersion)
    throw new SessionEndedError();
  const actor = toActor(
    managersNeedSecondFactor ? applySecondFactorRule(user, session) : user,
    sessionId,
  );
  return { ...actor, isConfirmed: isSessionConfirmed(session, now) };
}
