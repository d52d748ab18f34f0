/**
 * Registers accounts. If the address already has a verified account, that account stays as it is, and its owner gets an
 * e-mail. Anybody can register any address, so an account gets its password only from whoever reads its e-mail.
 */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import {
  publishCreated,
  publishEmailVerified,
  publishPasswordReset,
  publishRegistrationRepeated,
  publishUpdated,
} from "../events.ts";
import { newUser, type Registration, type UserDoc } from "../model.ts";
import { hasPassword } from "../passwords/hash.ts";
import { changeUser, insertUser, users } from "../repository.ts";
import { endAccess } from "../sessions/end-access.ts";

/** The minimum time between two e-mails about repeated registrations of an address. */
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
  const { _id, emailVerifiedAt, registeredAgainAt } = existingUser;
  if (registeredAgainAt && +tx.now - +registeredAgainAt < MIN_NOTICE_INTERVAL_MS) return;
  const { displayName, locale, timeZone } = user;
  const profile = { displayName, locale, timeZone };
  const updatedUser = await changeUser(tx, _id, () => ({
    registeredAgainAt: tx.now,
    ...(!emailVerifiedAt && profile),
  }));
  if (!emailVerifiedAt) publishUpdated(tx, updatedUser, profile);
  publishRegistrationRepeated(tx, updatedUser);
}

/** Publishes that the account's address is verified. If the account has no password, an e-mail then asks for one. */
export function announceVerified(tx: Tx<"iam">, user: UserDoc): void {
  publishEmailVerified(tx, user);
  const { _id, email, version } = user;
  if (!hasPassword(user)) publishPasswordReset(tx, _id, { email, version });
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
  const updatedUser = await endAccess(tx, existingUser._id, "first_password", () => ({
    ...registration,
    ...verifiedFields,
  }));
  publishUpdated(tx, updatedUser, { displayName, locale, timeZone });
  publishEmailVerified(tx, updatedUser);
  return existingUser._id;
}
