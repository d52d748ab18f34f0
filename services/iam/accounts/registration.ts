/**
 * Registering an address that has a verified account changes nothing; the owner is informed by e-mail. If the account
 * is unverified, the latest registration replaces it, and only its own e-mail can verify it. So nobody gets an account
 * with a stranger's password.
 */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import {
  publishCreated,
  publishEmailVerified,
  publishRepeated,
  publishUpdated,
} from "../events.ts";
import { newUser, type Registration, type UserDoc } from "../model.ts";
import { changeUser, endSessions, insertUser, users } from "../repository.ts";

/** Minimum interval between such e-mails to the owner, in milliseconds. */
const TELL_EVERY_MS = 10 * 60_000;

/** @throws EmailTakenError if somebody else takes the address at the same moment; start again */
export async function registerOnce(tx: Tx<"iam">, user: UserDoc): Promise<void> {
  const known = await users(tx).findOne({ email: user.email });
  if (!known) {
    await insertUser(tx, user);
    return publishCreated(tx, user);
  }
  const { emailVerifiedAt, repeatedAt } = known;
  if (repeatedAt && tx.now.getTime() - repeatedAt.getTime() < TELL_EVERY_MS) return;
  const { passwordHash, displayName, locale, timeZone, registrationId } = user;
  const latest = {
    passwordHash,
    displayName,
    locale,
    timeZone,
    ...(registrationId && { registrationId }),
  };
  const changed = await changeUser(tx, known._id, () => ({
    repeatedAt: tx.now,
    ...(!emailVerifiedAt && latest),
  }));
  if (!emailVerifiedAt) publishUpdated(tx, changed, { displayName, locale, timeZone });
  publishRepeated(tx, changed);
}

/**
 * For people who have proven that they own the address. Replaces an unverified account, and leaves a verified one
 * unchanged. @returns its id @throws EmailTakenError as above
 */
export async function registerInvited(
  tx: Tx<"iam">,
  registration: Registration,
): Promise<string> {
  const known = await users(tx).findOne({ email: registration.email });
  if (known?.emailVerifiedAt) return known._id;
  const verified = { emailVerifiedAt: tx.now };
  if (!known) {
    const user: UserDoc = { ...newUser(newId(), registration, tx.now), ...verified };
    await insertUser(tx, user);
    publishCreated(tx, user);
    publishEmailVerified(tx, user);
    return user._id;
  }
  const { displayName, locale, timeZone } = registration;
  const changed = await changeUser(tx, known._id, ({ sessionVersion }) => ({
    ...registration,
    ...verified,
    sessionVersion: sessionVersion + 1,
  }));
  await endSessions(tx, known._id);
  publishUpdated(tx, changed, { displayName, locale, timeZone });
  publishEmailVerified(tx, changed);
  return known._id;
}
