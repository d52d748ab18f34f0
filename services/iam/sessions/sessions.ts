/** Opens sessions at login, and rotates their tokens at refresh. */
import { createHash, randomBytes } from "node:crypto";
import { later, newId } from "#backbone/basics";
import { SESSION_LIFE_MS, type SessionDoc, type UserDoc } from "../model.ts";

export const hashToken = (token: string): string =>
  createHash("sha256").update(token).digest("base64url");

/** A refresh token has the form `{session id}.{secret}`. */
export const sessionIdOf = (refreshToken: string): string =>
  refreshToken.split(".")[0] ?? "";

export function newSession(
  { _id: userId, sessionVersion }: Pick<UserDoc, "_id" | "sessionVersion">,
  now: Date,
  from: Pick<SessionDoc, "device" | "ip"> = {},
): { session: SessionDoc; refreshToken: string } {
  const id = newId();
  const refreshToken = `${id}.${randomBytes(32).toString("base64url")}`;
  const expiresAt = later(now, SESSION_LIFE_MS);
  const session = {
    _id: id,
    userId,
    sessionVersion,
    tokenHash: hashToken(refreshToken),
    previousHash: null,
    rotatedAt: now,
    expiresAt,
    endedAt: null,
    createdAt: now,
    ...from,
  };
  return { session, refreshToken };
}
