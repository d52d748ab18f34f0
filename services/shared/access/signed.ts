/**
 * Signs and verifies the tokens in links, which have the form `{text}.{signature}`. The signature includes a purpose,
 * so a token that was signed for one purpose is rejected for any other purpose.
 */
import { createHmac, timingSafeEqual } from "node:crypto";

type Secret = string | Buffer;

/** Compares two strings in constant time, so that an attacker can't guess a secret from the response time. */
export function isEqualInConstantTime(actual: string, expected: string): boolean {
  const [a, b] = [Buffer.from(actual), Buffer.from(expected)];
  return a.length === b.length && timingSafeEqual(a, b);
}

export const signToken = (secret: Secret, purpose: string, text: string): string =>
  `${text}.${createHmac("sha256", secret).update(`${purpose}/${text}`).digest("base64url")}`;

/** Verifies a token, and returns its text split at the dots. Returns an empty list if the signature is wrong. */
export function parseSignedToken(
  secret: Secret,
  purpose: string,
  token: string,
): string[] {
  const text = token.split(".").slice(0, -1).join(".");
  return isEqualInConstantTime(token, signToken(secret, purpose, text))
    ? text.split(".")
    : [];
}
