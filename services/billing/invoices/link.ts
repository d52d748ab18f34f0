/**
 * Signed, expiring links for e-mails, each of which opens one document without a login. The secret is generated on
 * first use and stored in the database, so that all nodes share it.
 */
import type { Db } from "mongodb";
import { DAY_MS, isId } from "#backbone/basics";
import { partsOf, signed } from "#shared/access/signed";
import { secretOf } from "#shared/mongo/secret";
import { LinkInvalidError } from "./errors.ts";

const DAYS = 90;

export const loadSecret = async (db: Db): Promise<Buffer> =>
  Buffer.from(await secretOf(db, "invoice-links"), "base64");

export interface Link {
  invoiceId: string;
  /** The login to which it was mailed. undefined: a payer without one. */
  userId: string | undefined;
}

/** `{invoiceId}.{last day}[.{userId}].{signature}`. Pure. */
export function linkToken(
  secret: Buffer,
  { invoiceId, userId }: Link,
  now: Date,
): string {
  const lastDay = Math.floor(now.getTime() / DAY_MS) + DAYS;
  return signed(secret, "invoice", [invoiceId, lastDay, userId ?? []].flat().join("."));
}

/** @throws LinkInvalidError. Pure. */
export function readLink(secret: Buffer, token: string, now: Date): Link {
  const [invoiceId, lastDay, userId] = partsOf(secret, "invoice", token);
  const over = Math.floor(now.getTime() / DAY_MS) > Number(lastDay);
  if (over || !isId(invoiceId)) throw new LinkInvalidError();
  return { invoiceId, userId };
}
