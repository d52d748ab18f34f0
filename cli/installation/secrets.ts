import { randomBytes } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";

/** 96 random bits, in a form that people can type. */
export const generatePassword = (): string => randomBytes(12).toString("base64url");

/** Reads the secret in `file`, which is generated at the first use. By default it needs no escaping in a URL. */
export function ensureSecret(
  file: string,
  generate = (): string => randomBytes(24).toString("hex"),
): string {
  // A full disk may have left an empty file.
  const kept = existsSync(file) ? readFileSync(file, "utf8").trim() : "";
  if (kept) return kept;
  const secret = generate();
  writeFileSync(file, secret, { mode: 0o600, flush: true });
  return secret;
}
