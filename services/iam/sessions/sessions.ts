/** Builds new sessions, and hashes and parses their refresh tokens. */
import { createHash, randomBytes } from "node:crypto";
import { later, newId } from "#backbone/basics";
import { SESSION_TTL_MS, type SessionDoc, type UserDoc } from "../model.ts";

export const hashToken = (token: string): string =>
  createHash("sha256").update(token).digest("base64url");

/** Returns the session id from a refresh token, which has the form `{session id}.{secret}`. */
export const parseSessionId = (refreshToken: string): string =>
  refreshToken.split(".")[0] ?? "";

export function newSession(
  { _id: userId, sessionVersion }: Pick<UserDoc, "_id" | "sessionVersion">,
  now: Date,
  clientInfo: Pick<SessionDoc, "device" | "ip" | "isPasswordOnly">,
): { session: SessionDoc; refreshToken: string } {
  const id = newId();
  const refreshToken = `${id}.${randomBytes(32).toString("base64url")}`;
  const expiresAt = later(now, SESSION_TTL_MS);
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
    ...clientInfo,
  };
  return { session, refreshToken };
}
