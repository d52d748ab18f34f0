/** The last step of every kind of login. */
import type { ActionContext } from "#shared/domain/implement";
import type { UserDoc } from "../model.ts";
import { sessions } from "../repository.ts";
import { newSession } from "./sessions.ts";

type Context = Pick<ActionContext<"iam.login">, "clientIp" | "deps" | "now" | "store">;

export async function openSession(
  { clientIp: ip, deps, now, store }: Context,
  user: UserDoc,
  device?: string,
) {
  const { tokens } = await deps.secrets();
  const from = { ...(device !== undefined && { device }), ...(ip !== "" && { ip }) };
  const { session, refreshToken } = newSession(user, now, from);
  const claims = {
    userId: user._id,
    sessionId: session._id,
    sessionVersion: user.sessionVersion,
  };
  const [accessToken] = await Promise.all([
    tokens.access(claims, now),
    sessions(store.db).insertOne(session),
  ]);
  return {
    accessToken,
    tokenType: "Bearer" as const,
    expiresIn: deps.ttlSeconds,
    refreshToken,
  };
}
