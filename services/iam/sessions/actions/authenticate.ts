import type { Actor } from "#shared/actor";
import { type ActionContext, implement } from "#shared/domain/implement";
import { byId } from "#shared/mongo/by-id";
import { SessionEndedError } from "../../errors.ts";
import { actorOf, asSecured } from "../../model.ts";
import { sessions, users } from "../../repository.ts";

/** Runs for every request: a cached result, or one signature check and one read, which simultaneous requests share. */
export const authenticate = implement("iam.authenticate", async (context) => {
  const { cache } = context.deps;
  const { token, isFresh } = context.params;
  const cached = isFresh ? undefined : cache.get(token, context.now);
  return cached ?? cache.load(token, context.now, () => readActor(context));
});

async function readActor(context: ActionContext<"iam.authenticate">): Promise<Actor> {
  const { deps, params, store, now } = context;
  const { secrets, managersNeedSecondFactor } = deps;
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
  return actorOf(managersNeedSecondFactor ? asSecured(user) : user, sessionId);
}
