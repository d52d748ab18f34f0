/**
 * Encrypts a stored response with the request's idempotency key, of which only a hash is stored. The caller can have
 * the response again; a reader of the database would have to guess the key.
 */
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from "node:crypto";

const CIPHER = "aes-256-gcm";

/** @param scope caller, action and idempotency key */
export const sealOf = (scope: string): Uint8Array =>
  new Uint8Array(hkdfSync("sha256", scope, "", "stored response", 32));

/** @returns nonce, text and tag, in base64url with dots between them */
export function sealAnswer(answer: string, seal: Uint8Array): string {
  const nonce = randomBytes(12);
  const cipher = createCipheriv(CIPHER, seal, nonce);
  const text = Buffer.concat([cipher.update(answer, "utf8"), cipher.final()]);
  return [nonce, text, cipher.getAuthTag()]
    .map((part) => part.toString("base64url"))
    .join(".");
}

export function openAnswer(sealed: string, seal: Uint8Array): string {
  const [nonce, text, tag] = sealed
    .split(".")
    .map((part) => Buffer.from(part, "base64url")) as [Buffer, Buffer, Buffer];
  const decipher = createDecipheriv(CIPHER, seal, nonce, {
    authTagLength: 16,
  }).setAuthTag(tag);
  return Buffer.concat([decipher.update(text), decipher.final()]).toString("utf8");
}
