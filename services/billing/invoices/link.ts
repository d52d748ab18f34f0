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

/** `{invoiceId}.{last day}.{signature}`. Pure. */
export const linkToken = (secret: Buffer, invoiceId: string, now: Date): string =>
  signed(secret, "invoice", `${invoiceId}.${Math.floor(now.getTime() / DAY_MS) + DAYS}`);

/** @returns the invoice's id @throws LinkInvalidError. Pure. */
export function readLink(secret: Buffer, token: string, now: Date): string {
  const [invoiceId, lastDay] = partsOf(secret, "invoice", token);
  const over = Math.floor(now.getTime() / DAY_MS) > Number(lastDay);
  if (over || !isId(invoiceId)) throw new LinkInvalidError();
  return invoiceId;
}
