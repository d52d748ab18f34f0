/** Verifies the signature header of a webhook, which has the format `t={seconds},v1={HMAC-SHA-256 of "seconds.body"}`. */

import { createHmac } from "node:crypto";
import { isEqualInConstantTime } from "#shared/access/signed";
import { WebhookRefusedError } from "./errors.ts";

export const SIGNATURE_TOLERANCE_S = 300;

/**
 * Checks that the body was signed with the secret, at a time within five minutes of `now`.
 * @throws WebhookRefusedError if the signature is missing or wrong, or its time is outside that range
 */
export function checkSignature(
  body: string,
  signature: string,
  secret: string,
  now: Date,
): void {
  const fields = signature.split(",").map((part) => part.trim().split("=", 2));
  const seconds = Number(fields.find(([name]) => name === "t")?.[1]);
  const signatures = fields.flatMap(([name, value]) =>
    name === "v1" && value ? [value] : [],
  );
  if (!Number.isSafeInteger(seconds) || signatures.length === 0)
    throw new WebhookRefusedError("unsigned");
  const expectedSignature = createHmac("sha256", secret)
    .update(`${seconds}.${body}`)
    .digest("hex");
  if (
    !signatures.some((candidate) => isEqualInConstantTime(candidate, expectedSignature))
  )
    throw new WebhookRefusedError("forged");
  if (Math.abs(now.getTime() / 1000 - seconds) > SIGNATURE_TOLERANCE_S)
    throw new WebhookRefusedError("old");
}
