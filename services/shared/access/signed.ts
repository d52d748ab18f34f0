/** Signed texts for links: `{text}.{signature}`. A text that was signed for one purpose is refused for any other. */
import { createHmac, timingSafeEqual } from "node:crypto";

type Secret = string | Buffer;

/** Compares in constant time, so that nobody can find a secret by measuring. */
export function isSame(given: string, right: string): boolean {
  const [a, b] = [Buffer.from(given), Buffer.from(right)];
  return a.length === b.length && timingSafeEqual(a, b);
}

export const signed = (secret: Secret, purpose: string, text: string): string =>
  `${text}.${createHmac("sha256", secret).update(`${purpose}/${text}`).digest("base64url")}`;

/** The text in its parts, which are separated by dots. Empty: the signature is wrong. */
export function partsOf(secret: Secret, purpose: string, token: string): string[] {
  const text = token.split(".").slice(0, -1).join(".");
  return isSame(token, signed(secret, purpose, text)) ? text.split(".") : [];
}
