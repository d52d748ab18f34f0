/** The limits on wrong passwords, on wrong codes, and on the e-mails that anybody can ask for. */
import type { Tx } from "#backbone";
import {
  ATTEMPT_COUNTERS,
  type AttemptCounterDoc,
  type AttemptLimit,
  type AttemptLimits,
} from "#shared/access/attempt-limits";
import { TooManyTriesError as error } from "../errors.ts";
import { hashToken as sha256 } from "./sessions.ts";

/**
 * Returns the limits for wrong passwords. The strict limit applies to one account from one IP address, so that a
 * stranger elsewhere can't easily lock the owner out. Higher limits apply to the account alone and to the IP address
 * alone. `ip` is empty for internal calls.
 */
export const loginLimits = (email: string, ip: string): AttemptLimits => [
  { key: `login/${sha256(email)}/${ip}`, max: 10, error, resetsOnSuccess: true },
  { key: `login/${sha256(email)}`, max: 100, error },
  ...(ip === "" ? [] : [{ key: `login/ip/${ip}`, max: 100, error }]),
];

/** Deletes an account's counters of wrong passwords, which unlocks the account. */
export async function resetLoginAttempts(tx: Tx<"iam">, email: string): Promise<void> {
  const key = `login/${sha256(email)}`;
  await tx
    .collection<AttemptCounterDoc>(ATTEMPT_COUNTERS)
    .deleteMany({ _id: { $gte: key, $lt: `${key}~` } });
}

/**
 * Returns the limits for wrong second-factor codes. They are strict, because whoever is asked for a code already knows
 * the password.
 */
export const codeLimits = (userId: string, ip: string): AttemptLimits => [
  { key: `code/${userId}/${ip}`, max: 5, error, resetsOnSuccess: true },
  { key: `code/${userId}`, max: 30, error },
];

/** Returns the limit on a user's requests to change their e-mail address. */
export const emailChangeLimit = (userId: string): AttemptLimit => ({
  key: `email-change/${userId}`,
  max: 5,
  error,
});

/** Returns the limit on the password reset e-mails that one address receives. */
export const resetLimit = (email: string): AttemptLimit => ({
  key: `reset/${sha256(email)}`,
  max: 3,
  error,
});
