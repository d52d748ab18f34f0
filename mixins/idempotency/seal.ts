/**
 * Encrypts a stored response with the request's idempotency key, of which only a hash is stored. The caller can have
 * the response again; a reader of the database would have to guess the key.
 */
import { hkdfSync } from "node:crypto";
import { CompactEncrypt, compactDecrypt } from "jose";

/** @param scope caller, action and idempotency key */
export const sealOf = (scope: string): Uint8Array =>
  new Uint8Array(hkdfSync("sha256", scope, "", "stored response", 32));

export const sealAnswer = (answer: string, seal: Uint8Array): Promise<string> =>
  new CompactEncrypt(new TextEncoder().encode(answer))
    .setProtectedHeader({ alg: "dir", enc: "A256GCM" })
    .encrypt(seal);

export const openAnswer = async (sealed: string, seal: Uint8Array): Promise<string> =>
  new TextDecoder().decode((await compactDecrypt(sealed, seal)).plaintext);
