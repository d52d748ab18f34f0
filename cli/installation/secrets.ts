import { randomBytes } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";

/** Returns a password of 96 random bits, as 16 characters that people can type. */
export const generatePassword = (): string => randomBytes(12).toString("base64url");

/**
 * Returns the secret that is stored in `file`, and generates and stores it on first use. The default generator returns
 * hex digits, which need no escaping in a URL.
 */
export function ensureSecret(
  file: string,
  generate = (): string => randomBytes(24).toString("hex"),
): string {
  // An empty file counts as missing, because a full disk may have kept the secret from being written.
  const storedSecret = existsSync(file) ? readFileSync(file, "utf8").trim() : "";
  if (storedSecret) return storedSecret;
  const secret = generate();
  writeFileSync(file, secret, { mode: 0o600, flush: true });
  return secret;
}
