import type { Store } from "#backbone";
import { implement } from "#shared/domain/implement";
import { RefreshReusedError, SessionEndedError } from "../../errors.ts";
import { refreshVerdict } from "../../model.ts";
import { endSession, findUser, sessions } from "../../repository.ts";
import { hashToken, sessionIdOf } from "../sessions.ts";

export const refresh = implement(
  "iam.refresh",
  async ({ deps: { secrets, sessionChanged, ttlSeconds }, params, store, now }) => {
    const { tokens, keys } = await secrets();
    const successor = keys.successor(params.refreshToken);
    const { verdict, session } = await rotate(store, params.refreshToken, successor, now);
    if (verdict === "reused") {
      sessionChanged(session.userId);
      throw new RefreshReusedError();
    }
    const user = await findUser(store.db, session.userId);
    // A login that started before a password change has a session with the old version.
    if (!user || (session.sessionVersion ?? user.sessionVersion) !== user.sessionVersion)
      throw new SessionEndedError();
    const claims = {
      userId: user._id,
      sessionId: session._id,
      sessionVersion: user.sessionVersion,
    };
    return {
      accessToken: await tokens.access(claims, now),
      tokenType: "Bearer" as const,
      expiresIn: ttlSeconds,
      refreshToken: successor,
    };
  },
);

/**
 * Ending the sessions after a reused token must be committed, so this returns the result instead of throwing. @throws
 * SessionEndedError
 */
function rotate(store: Store<"iam">, token: string, successor: string, now: Date) {
  return store.inTransaction(async (tx) => {
    const collection = sessions(tx);
    const session = await collection.findOne({ _id: sessionIdOf(token) });
    if (!session) throw new SessionEndedError();
    const hash = hashToken(token);
    const verdict = refreshVerdict(session, hash, now);
    if (verdict === "ended") throw new SessionEndedError();
    if (verdict === "reused") await endSession(tx, session._id);
    if (verdict === "rotate") {
      const next = {
        tokenHash: hashToken(successor),
        previousHash: hash,
        rotatedAt: now,
      };
      await collection.updateOne({ _id: session._id, tokenHash: hash }, { $set: next });
    }
    return { verdict, session };
  });
}
