/**
 * Signed, expiring links for e-mails, each of which opens one document without a login. The secret is generated on
 * first use and stored in the database, so that all nodes share it.
 */
import type { Db } from "mongodb";
import { DAY_MS, isId } from "#backbone/basics";
import { parseSignedToken, signToken } from "#shared/access/signed";
import { loadOrCreateSecret } from "#shared/mongo/secret";
import { LinkInvalidError } from "./errors.ts";

const LINK_LIFETIME_DAYS = 90;

export const loadSecret = async (db: Db): Promise<Buffer> =>
  Buffer.from(await loadOrCreateSecret(db, "invoice-links"), "base64");

export interface Link {
  invoiceId: string;
  /** The id of the user to whom the link was e-mailed, or undefined for a payer without a user account. */
  userId: string | undefined;
}

/**
 * Returns a signed token of the form `{invoiceId}.{last day}[.{userId}].{signature}`. It does not access the database.
 */
export function createLinkToken(
  secret: Buffer,
  { invoiceId, userId }: Link,
  now: Date,
): string {
  const lastDay = Math.floor(now.getTime() / DAY_MS) + LINK_LIFETIME_DAYS;
  return signToken(
    secret,
    "invoice",
    [invoiceId, lastDay, userId ?? []].flat().join("."),
  );
}

/**
 * Verifies a token, and returns the ids that it contains. It does not access the database.
 * @throws LinkInvalidError if the token was altered or has expired
 */
export function parseLinkToken(secret: Buffer, token: string, now: Date): Link {
  const [invoiceId, lastDay, userId] = parseSignedToken(secret, "invoice", token);
  const isExpired = Math.floor(now.getTime() / DAY_MS) > Number(lastDay);
  if (isExpired || !isId(invoiceId)) throw new LinkInvalidError();
  return { invoiceId, userId };
}
