/**
 * Ends access to an account after an event such as a password reset. API keys, webhooks and calendar feeds never end
 * here, because a manager's integrations must survive a forgotten password. The e-mail about a reset lists them.
 */
import type { Tx } from "#backbone";
import { publishSecurityChanged } from "../events.ts";
import type { UserDoc } from "../model.ts";
import { passkeys } from "../passkeys/passkeys.ts";
import { changeUser, sessions } from "../repository.ts";
import { resetLoginAttempts } from "./limits.ts";

/** `links` are the mailed links that reset the password or change the address. */
type Target = "sessions" | "push" | "links" | "passkeys" | "lockout";

/** What each cause ends. The table in docs/operators/security.md shows the same rules. */
const TARGETS = {
  first_password: ["sessions", "links", "passkeys", "lockout"],
  password_changed: ["sessions", "push", "links"],
  password_reset: ["sessions", "push", "links", "lockout"],
  operator_reset: ["sessions", "push", "links", "passkeys", "lockout"],
  second_factor_reset: ["sessions", "push", "passkeys"],
  logged_out: ["sessions", "push"],
  email_changed: ["links"],
  // Push stays, because it carries emergencies, and the user has given no sign that a device is lost.
  role_changed: ["sessions"],
} as const satisfies Record<string, readonly Target[]>;

/**
 * Saves the changes to the account, and ends what `cause` ends. Push subscriptions belong to the notifications service,
 * which ends them and tells the user when it receives `user.security_changed`.
 * @param change returns the fields that change in the same step, such as the new password's hash
 * @throws NotFoundError
 */
export async function endAccess(
  tx: Tx<"iam">,
  userId: string,
  cause: keyof typeof TARGETS,
  change: (user: UserDoc) => Partial<UserDoc> = () => ({}),
): Promise<UserDoc> {
  const targets: readonly Target[] = TARGETS[cause];
  const user = await changeUser(tx, userId, (before) => ({
    ...change(before),
    ...(targets.includes("sessions") && { sessionVersion: before.sessionVersion + 1 }),
    ...(targets.includes("links") && {
      linkVersion: (before.linkVersion ?? 0) + 1,
      emailChange: null,
    }),
  }));
  if (targets.includes("sessions"))
    await sessions(tx).updateMany(
      { userId, endedAt: null },
      { $set: { endedAt: tx.now, endReason: cause } },
    );
  if (targets.includes("passkeys")) await passkeys(tx).deleteMany({ userId });
  if (targets.includes("lockout")) await resetLoginAttempts(tx, user.email);
  if (targets.includes("push"))
    publishSecurityChanged(tx, userId, cause, { endsPush: true });
  return user;
}

/**
 * Ends one session, and the push subscriptions that it has registered.
 * @returns false if the user has no such open session
 */
export async function endSession(
  tx: Tx<"iam">,
  userId: string,
  sessionId: string,
  endReason: "logged_out" | "token_reused" = "logged_out",
): Promise<boolean> {
  const { matchedCount } = await sessions(tx).updateOne(
    { _id: sessionId, userId, endedAt: null },
    { $set: { endedAt: tx.now, endReason } },
  );
  if (matchedCount > 0)
    publishSecurityChanged(tx, userId, "session_ended", { sessionId });
  return matchedCount > 0;
}
