/** Verifies a webhook's signature and age: `t={seconds},v1={HMAC-SHA-256 of "t.body"}`. Pure. */

import { createHmac } from "node:crypto";
import { isSame } from "#shared/access/signed";
import { WebhookRefusedError } from "./errors.ts";

export const TOLERANCE_S = 300;

/** @throws WebhookRefusedError */
export function checkSignature(
  body: string,
  signature: string,
  secret: string,
  now: Date,
): void {
  const fields = signature.split(",").map((part) => part.trim().split("=", 2));
  const seconds = Number(fields.find(([name]) => name === "t")?.[1]);
  const given = fields.flatMap(([name, value]) =>
    name === "v1" && value ? [value] : [],
  );
  if (!Number.isSafeInteger(seconds) || given.length === 0)
    throw new WebhookRefusedError("unsigned");
  const wanted = createHmac("sha256", secret).update(`${seconds}.${body}`).digest("hex");
  if (!given.some((one) => isSame(one, wanted))) throw new WebhookRefusedError("forged");
  if (Math.abs(now.getTime() / 1000 - seconds) > TOLERANCE_S)
    throw new WebhookRefusedError("old");
}
