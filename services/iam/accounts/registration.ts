/**
 * Registers accounts. If the address already has a verified account, that account stays as it is, and its owner gets an
 * e-mail. An unverified account is overwritten by a new registration, because a stranger may have chosen its password.
 * Only the new registration's e-mail can then verify the account.
 */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import {
  publishCreated,
  publishEmailVerified,
  publishRegistrationRepeated,
  publishUpdated,
} from "../events.ts";
import { newUser, type Registration, type UserDoc } from "../model.ts";
import { changeUser, endSessions, insertUser, users } from "../repository.ts";

/**
 * The minimum time between two repeated registrations of an address, each of which sends an e-mail. A registration that
 * comes sooner is ignored.
 */
const MIN_NOTICE_INTERVAL_MS = 10 * 60_000;

/**
 * Inserts the user, or handles a repeated registration if the address already has an account.
 * @throws EmailTakenError if a concurrent request has inserted the same address; the caller should then try again
 */
export async function saveRegistration(tx: Tx<"iam">, user: UserDoc): Promise<void> {
  const existingUser = await users(tx).findOne({ email: user.email });
  if (!existingUser) {
    await insertUser(tx, user);
    return publishCreated(tx, user);
  }
  const { emailVerifiedAt, repeatedAt } = existingUser;
  if (repeatedAt && tx.now.getTime() - repeatedAt.getTime() < MIN_NOTICE_INTERVAL_MS)
    return;
  const { passwordHash, displayName, locale, timeZone, registrationId } = user;
  const latestRegistration = {
    passwordHash,
    displayName,
    locale,
    timeZone,
    ...(registrationId && { registrationId }),
  };
  const updatedUser = await changeUser(tx, existingUser._id, () => ({
    repeatedAt: tx.now,
    ...(!emailVerifiedAt && latestRegistration),
  }));
  if (!emailVerifiedAt)
    publishUpdated(tx, updatedUser, { displayName, locale, timeZone });
  publishRegistrationRepeated(tx, updatedUser);
}

/**
 * Creates a verified account for somebody whose address needs no verification, such as an invited person. An unverified
 * account with this address is overwritten, and a verified one stays unchanged.
 * @returns the account's id
 * @throws EmailTakenError if a concurrent request has inserted the same address
 */
export async function registerVerifiedUser(
  tx: Tx<"iam">,
  registration: Registration,
): Promise<string> {
  const existingUser = await users(tx).findOne({ email: registration.email });
  if (existingUser?.emailVerifiedAt) return existingUser._id;
  const verifiedFields = { emailVerifiedAt: tx.now };
  if (!existingUser) {
    const user: UserDoc = {
      ...newUser(newId(), registration, tx.now),
      ...verifiedFields,
    };
    await insertUser(tx, user);
    publishCreated(tx, user);
    publishEmailVerified(tx, user);
    return user._id;
  }
  const { displayName, locale, timeZone } = registration;
  const updatedUser = await changeUser(tx, existingUser._id, ({ sessionVersion }) => ({
    ...registration,
    ...verifiedFields,
    sessionVersion: sessionVersion + 1,
  }));
  await endSessions(tx, existingUser._id);
  publishUpdated(tx, updatedUser, { displayName, locale, timeZone });
  publishEmailVerified(tx, updatedUser);
  return existingUser._id;
}
