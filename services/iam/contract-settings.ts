/** Declares the settings (environment variables) that only the iam service reads. */
import { createPrivateKey } from "node:crypto";
import { canonicalEmail, findEmailProblem } from "#shared/formats/email";
import { normalisePassword } from "#shared/formats/password";
import type { DomainSettings, SettingValues } from "#shared/settings/env";
import {
  integer,
  oneOf,
  pattern,
  text,
  validatedText,
} from "#shared/settings/setting-readers";

/** Returns true if the text is an Ed25519 private key, as a PKCS#8 PEM encoded in base64. */
function isSigningKey(text: string): boolean {
  try {
    const pem = Buffer.from(text, "base64").toString();
    return createPrivateKey(pem).asymmetricKeyType === "ed25519";
  } catch {
    return false;
  }
}

const table = {
  ADMIN_EMAIL: {
    read: validatedText(
      "admin@example.com",
      (text) => findEmailProblem(canonicalEmail(text)) === undefined,
      "an e-mail address, such as admin@example.com",
    ),
    help: [
      "The first administrator, created once, at the first start. Both settings can be removed afterwards. Production needs a",
      "strong password; in development, one is generated and printed.",
    ],
  },
  ADMIN_PASSWORD: {
    read: validatedText(
      "",
      (text) => /^$|^.{12,128}$/.test(normalisePassword(text)),
      "12 to 128 characters",
    ),
    example: "",
  },
  JWT_PRIVATE_KEY: {
    read: validatedText(
      "",
      (text) => text === "" || isSigningKey(text),
      "an Ed25519 private key, as `openssl genpkey -algorithm ed25519 | base64 -w0` prints it",
    ),
    help: [
      "Ed25519 key for access tokens, PKCS#8 PEM in base64, the same on all nodes. Not set: a key is generated at the first start,",
      "stored in iam's database, and can be rotated with POST /api/v1/ops/keys/rotate.",
    ],
    example: "",
  },
  SECRETS_KEY: {
    read: pattern("", /^$|^[\w+/=-]{43,}$/, "at least 32 random bytes in base64"),
    help: [
      "Encrypts signing keys and the secrets of authenticator apps. Generate it with `openssl rand -base64 32`; use the same on all nodes, and do not",
      "change it while any are in use. Not set: the key is stored in iam's database, next to the secrets.",
    ],
    example: "",
  },
  SECOND_FACTOR_FOR: {
    read: oneOf(["nobody", "managers"]),
    help: "managers: managers, observers and administrators need a second factor before their roles take effect.",
  },
  JWT_ISSUER: {
    read: text("residents"),
  },
  JWT_AUDIENCE: {
    read: text("residents-api"),
  },
  JWT_TTL_SECONDS: {
    read: integer(900, 30, 900),
    help: "Lifetime of an access token, at most 900.",
  },
};

export const settings: DomainSettings = { table };

declare module "#shared/settings/env" {
  interface Env extends SettingValues<typeof table> {}
}
