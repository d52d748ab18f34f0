/**
 * Creates the first administrator at startup. This happens only once for an installation, because the last
 * administrator can't be removed.
 */
import type { Db } from "mongodb";
import type { Backbone } from "#backbone";
import { newId } from "#backbone/basics";
import { canonicalEmail } from "#shared/formats/email";
import { type Env, SettingsError } from "#shared/settings/env";
import { EmailTakenError, WeakPasswordError } from "../errors.ts";
import { publishCreated } from "../events.ts";
import { newUser, type UserDoc } from "../model.ts";
import { hashPassword } from "../passwords/hash.ts";
import { checkPassword } from "../passwords/strength.ts";
import { insertUser, users } from "../repository.ts";

export const ADMIN_PROFILE = {
  displayName: "Administrator",
  locale: "en",
  timeZone: "UTC",
};

export const hasAdmin = async (db: Db): Promise<boolean> =>
  (await users(db).findOne({ "roles.role": "admin" })) !== null;

/**
 * Returns true if no administrator exists yet, and the settings have a password for the first one.
 * @throws SettingsError in production, if an administrator is needed but ADMIN_PASSWORD is missing or weak
 */
export async function needsFirstAdmin(
  db: Db,
  { NODE_ENV, ADMIN_EMAIL, ADMIN_PASSWORD }: Env,
): Promise<boolean> {
  if (await hasAdmin(db)) return false;
  if (NODE_ENV !== "production") return ADMIN_PASSWORD !== "";
  if (!ADMIN_PASSWORD)
    throw new SettingsError([
      "ADMIN_PASSWORD must be set when NODE_ENV=production, until the first administrator exists",
    ]);
  await checkPassword(ADMIN_PASSWORD, [ADMIN_EMAIL, ADMIN_PROFILE.displayName]).catch(
    (error: unknown) => {
      if (!(error instanceof WeakPasswordError)) throw error;
      throw new SettingsError([
        "ADMIN_PASSWORD must be hard to guess when NODE_ENV=production, such as four unrelated words",
      ]);
    },
  );
  return true;
}

export async function ensureFirstAdmin(backbone: Backbone): Promise<void> {
  const { ADMIN_EMAIL, ADMIN_PASSWORD } = backbone.env;
  const email = canonicalEmail(ADMIN_EMAIL);
  const store = backbone.store("iam", { actorId: "system:iam" });
  if (!(await needsFirstAdmin(store.db, backbone.env))) return;
  const now = backbone.clock();
  const passwordHash = await hashPassword(ADMIN_PASSWORD);
  const registration = { email, passwordHash, ...ADMIN_PROFILE };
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
    // Ignores the error that the address is already registered. It normally means that another node has created the
    // administrator first.
    if (!(error instanceof EmailTakenError)) throw error;
  }
}
