import type { Actor } from "#shared/actor";
import { type ActionContext, implement } from "#shared/domain/implement";
import { createIdLoader } from "#shared/mongo/by-id";
import { SessionEndedError, TokenExpiredError } from "../../errors.ts";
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
  const { userId, sessionId, sessionVersion, issuedWith } = await tokens.readAccess(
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
  // A reissue ends the earlier access tokens. Their holder must refresh, which ends the session if they have the
  // replaced refresh token.
  if (issuedWith && issuedWith.reissueCount < (session.reissueCount ?? 0))
    throw new TokenExpiredError();
  // The first use proves that the response to the refresh has arrived. Later requests write nothing.
  if (issuedWith && issuedWith.tokenHash === session.unusedHash)
    await sessions(store.db).updateOne(
      { _id: sessionId, unusedHash: issuedWith.tokenHash },
      { $set: { unusedHash: null } },
    );
  const actor = toActor(
    managersNeedSecondFactor ? applySecondFactorRule(user, session) : user,
    sessionId,
  );
  return { ...actor, isConfirmed: isSessionConfirmed(session, now) };
}
