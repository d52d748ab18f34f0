/** Creates the first administrator. Later starts and other nodes find it. */
import type { Backbone } from "#backbone";
import { newId } from "#backbone/basics";
import { canonicalEmail } from "#shared/formats/email";
import { EmailTakenError } from "./errors.ts";
import { publishCreated } from "./facts.ts";
import { newUser, type UserDoc } from "./model.ts";
import { hashPassword } from "./passwords.ts";
import { findUserByEmail, insertUser } from "./repository.ts";

export async function ensureFirstAdmin(backbone: Backbone): Promise<void> {
  const { ADMIN_EMAIL, ADMIN_PASSWORD } = backbone.env;
  const email = canonicalEmail(ADMIN_EMAIL);
  const store = backbone.store("iam", { actorId: "system:iam" });
  if (!ADMIN_PASSWORD || (await findUserByEmail(store.db, email))) return;
  const now = backbone.clock();
  const passwordHash = await hashPassword(ADMIN_PASSWORD);
  const registration = {
    email,
    passwordHash,
    displayName: "Administrator",
    locale: "en",
    timeZone: "UTC",
  };
  const user: UserDoc = {
    ...newUser(newId(), registration, now),
    emailVerifiedAt: now,
    roles: [{ role: "admin", buildingId: null }],
  };
  try {
    await store.inTransaction(async (tx) => {
      await insertUser(tx, user);
      publishCreated(tx, user);
    });
  } catch (error) {
    // Another node was faster.
    if (!(error instanceof EmailTakenError)) throw error;
  }
}
