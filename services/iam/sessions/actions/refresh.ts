import type { Store } from "#backbone";
import { implement } from "#shared/domain/implement";
import { RefreshReusedError, SessionEndedError } from "../../errors.ts";
import { decideRefresh } from "../../model.ts";
import { findUser, sessions } from "../../repository.ts";
import { endSession } from "../end-access.ts";
import { hashToken, parseSessionId } from "../sessions.ts";

export const refresh = implement(
  "iam.refresh",
  async ({
    deps: { loadSecrets, invalidateActorCache, ttlSeconds },
    params,
    store,
    now,
    logAccount,
  }) => {
    const { tokens, keys } = await loadSecrets();
    const nextToken = keys.deriveNextRefreshToken(params.refreshToken);
    const { verdict, session } = await rotateRefreshToken(
      store,
      params.refreshToken,
      nextToken,
      now,
    );
    if (verdict === "reused") {
      logAccount(session.userId);
      invalidateActorCache(session.userId);
      throw new RefreshReusedError();
    }
    const user = await findUser(store.db, session.userId);
    // Rejects a session with an outdated `sessionVersion`. Such a session exists if a login was in progress while the
    // password was changed.
    if (!user || session.sessionVersion !== user.sessionVersion)
      throw new SessionEndedError();
    const claims = {
      userId: user._id,
      sessionId: session._id,
      sessionVersion: user.sessionVersion,
    };
    return {
      accessToken: await tokens.signAccess(claims, now),
      tokenType: "Bearer" as const,
      expiresIn: ttlSeconds,
      refreshToken: nextToken,
    };
  },
);

/**
 * Replaces the session's refresh token, or ends the session if an old token was reused. A reused token is reported in
 * the return value, because throwing an error would roll back the transaction that ends the session.
 * @throws SessionEndedError
 */
function rotateRefreshToken(
  store: Store<"iam">,
  token: string,
  nextToken: string,
  now: Date,
) {
  return store.inTransaction(async (tx) => {
    const collection = sessions(tx);
    const session = await collection.findOne({ _id: parseSessionId(token) });
    if (!session) throw new SessionEndedError();
    const hash = hashToken(token);
    const verdict = decideRefresh(session, hash, now);
    if (verdict === "ended") throw new SessionEndedError();
    if (verdict === "reused") await endSession(tx, session.userId, session._id);
    if (verdict === "rotate") {
      const rotatedFields = {
        tokenHash: hashToken(nextToken),
        previousHash: hash,
        rotatedAt: now,
      };
      await collection.updateOne(
        { _id: session._id, tokenHash: hash },
        { $set: rotatedFields },
      );
    }
    return { verdict, session };
  });
}
