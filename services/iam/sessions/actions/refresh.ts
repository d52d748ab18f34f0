import type { Tx } from "#backbone";
import { implement } from "#shared/domain/implement";
import { RefreshReusedError, SessionEndedError } from "../../errors.ts";
import { decideRefresh, type SessionDoc } from "../../model.ts";
import { findUser, sessions } from "../../repository.ts";
import { endSession } from "../end-access.ts";
import type { Keyring } from "../keys.ts";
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
    const { session, nextToken } = await store.inTransaction((tx) =>
      exchangeToken(tx, keys, params.refreshToken, now),
    );
    const { _id: sessionId, userId, sessionVersion, reissueCount = 0 } = session;
    if (!nextToken) {
      logAccount(userId);
      invalidateActorCache(userId);
      throw new RefreshReusedError();
    }
    // Rejects a session with an outdated `sessionVersion`. Such a session exists if a login was in progress while the
    // password was changed.
    if ((await findUser(store.db, userId))?.sessionVersion !== sessionVersion)
      throw new SessionEndedError();
    const issuedWith = { tokenHash: hashToken(nextToken), reissueCount };
    return {
      accessToken: await tokens.signAccess(
        { userId, sessionId, sessionVersion, issuedWith },
        now,
      ),
      tokenType: "Bearer" as const,
      expiresIn: ttlSeconds,
      refreshToken: nextToken,
    };
  },
);

/**
 * Returns the token's successor, and the updated session. If the token was reused, it ends the session and returns no
 * successor, because throwing an error would roll that back.
 * @throws SessionEndedError
 */
async function exchangeToken(
  tx: Tx<"iam">,
  keys: Keyring,
  token: string,
  now: Date,
): Promise<{ session: SessionDoc; nextToken?: string }> {
  const session = await sessions(tx).findOne({ _id: parseSessionId(token) });
  if (!session) throw new SessionEndedError();
  const { _id, userId, tokenHash, previousHash, reissueCount = 0 } = session;
  const hash = hashToken(token);
  const successor = keys.deriveNextRefreshToken(token);
  const deriveReissue = (count: number): string =>
    keys.deriveNextRefreshToken(`${token}.${count}`);
  async function issue(nextToken: string, reissueCount: number) {
    const nextHash = hashToken(nextToken);
    const fields = {
      tokenHash: nextHash,
      unusedHash: nextHash,
      previousHash: hash,
      rotatedAt: now,
      reissueCount,
    };
    await sessions(tx).updateOne({ _id }, { $set: fields });
    return { session: { ...(session as SessionDoc), ...fields }, nextToken };
  }
  switch (decideRefresh(session, hash, now)) {
    case "rotate":
      return issue(successor, reissueCount);
    case "reissue":
      return issue(deriveReissue(reissueCount + 1), reissueCount + 1);
    case "repeat":
      return {
        session,
        nextToken:
          hashToken(successor) === tokenHash ? successor : deriveReissue(reissueCount),
      };
    case "reused":
      await endSession(tx, userId, _id, "token_reused");
      return { session };
    case "ended":
      // The session's id alone is no secret, so only the holder of a recent token learns the reason.
      throw new SessionEndedError(
        [tokenHash, previousHash].includes(hash) ? session.endReason : undefined,
      );
  }
}
