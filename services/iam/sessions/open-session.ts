/** Creates a session and its tokens. This is the last step of a login, whether by password or by passkey. */
import type { ActionContext } from "#shared/domain/implement";
import type { UserDoc } from "../model.ts";
import { sessions } from "../repository.ts";
import { newSession } from "./sessions.ts";

type Context = Pick<
  ActionContext<"iam.login">,
  "clientIp" | "deps" | "logAccount" | "now" | "store"
>;

export async function openSession(
  { clientIp: ip, deps, logAccount, now, store }: Context,
  user: UserDoc,
  { device, isPasswordOnly }: { device: string | undefined; isPasswordOnly: boolean },
) {
  logAccount(user._id);
  const { tokens } = await deps.loadSecrets();
  const clientInfo = {
    ...(device !== undefined && { device }),
    ...(ip !== "" && { ip }),
    isPasswordOnly,
  };
  const { session, refreshToken } = newSession(user, now, clientInfo);
  const claims = {
    userId: user._id,
    sessionId: session._id,
    sessionVersion: user.sessionVersion,
  };
  const [accessToken] = await Promise.all([
    tokens.signAccess(claims, now),
    sessions(store.db).insertOne(session),
  ]);
  return {
    accessToken,
    tokenType: "Bearer" as const,
    expiresIn: deps.ttlSeconds,
    refreshToken,
  };
}
