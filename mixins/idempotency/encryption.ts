/**
 * Encrypts a stored response with a key that is derived from the request's idempotency key. The database holds only a
 * hash of the idempotency key. So the caller can get the response again, but somebody who reads the database would have
 * to guess the key.
 */
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from "node:crypto";

const CIPHER = "aes-256-gcm";

/**
 * Derives the 256-bit key that encrypts a response.
 * @param scope a string that combines the caller's id, the action's name and the idempotency key
 */
export const deriveEncryptionKey = (scope: string): Uint8Array =>
  new Uint8Array(hkdfSync("sha256", scope, "", "stored response", 32));

/** Encrypts a response, and returns `{nonce}.{ciphertext}.{authTag}`, with each part in base64url. */
export function encryptAnswer(answer: string, key: Uint8Array): string {
  const nonce = randomBytes(12);
  const cipher = createCipheriv(CIPHER, key, nonce);
  const ciphertext = Buffer.concat([cipher.update(answer, "utf8"), cipher.final()]);
  return [nonce, ciphertext, cipher.getAuthTag()]
    .map((part) => part.toString("base64url"))
    .join(".");
}

export function decryptAnswer(encrypted: string, key: Uint8Array): string {
  const [nonce, ciphertext, tag] = encrypted
    .split(".")
    .map((part) => Buffer.from(part, "base64url")) as [Buffer, Buffer, Buffer];
  const decipher = createDecipheriv(CIPHER, key, nonce, {
    authTagLength: 16,
  }).setAuthTag(tag);
  return Buffer.concat([decipher.update(ciphertext), decipher.final()]).toString("utf8");
}
