/** Stores passkeys and WebAuthn challenges. A challenge can be used once, and expires after five minutes. */

import type { Db } from "mongodb";
import { later } from "#backbone/basics";
import { declareCollection } from "#shared/mongo/collection";
import { viewOf } from "#shared/view";
import { PasskeySchema } from "./contract.ts";

export interface PasskeyDoc {
  /** The credential id that the device created, in base64url. */
  _id: string;
  /** The id under which the API shows this passkey. */
  id: string;
  userId: string;
  name: string;
  /** The public key in COSE format, encoded in base64url. */
  publicKey: string;
  /** The device's signature counter, if it keeps one. A counter that goes down indicates a cloned passkey. */
  counter: number;
  transports: string[];
  createdAt: Date;
  lastUsedAt: Date | null;
}
/** The WebAuthn relying party: the domain that passkeys are bound to (`id`), and the origins that may use them. */
export interface RelyingParty {
  id: string;
  origins: string[];
}
interface ChallengeDoc {
  /** The challenge itself, in base64url. */
  _id: string;
  /** The user who is adding a passkey, or null if the challenge is for a login. */
  userId: string | null;
  /** A TTL index deletes the challenge at this time. */
  expiresAt: Date;
}

export const CHALLENGE_TTL_MS = 5 * 60_000;
/** The maximum number of passkeys for one account. */
export const MAX_PASSKEYS = 20;

export const passkeys = declareCollection<PasskeyDoc>("passkeys");
export const challenges = declareCollection<ChallengeDoc>("challenges");

/**
 * Imports the WebAuthn library on first use, because it is large: it contains the certificates of the device
 * manufacturers.
 */
export const loadWebauthn = () => import("@simplewebauthn/server");

export async function saveChallenge(
  db: Db,
  challenge: string,
  userId: string | null,
  now: Date,
): Promise<void> {
  const expiresAt = later(now, CHALLENGE_TTL_MS);
  await challenges(db).insertOne({ _id: challenge, userId, expiresAt });
}

/**
 * Returns a callback that checks whether a challenge is valid. The callback also deletes the challenge, so that a
 * signature can't be replayed.
 */
export const consumeChallenge =
  (db: Db, userId: string | null, now: Date) =>
  async (challenge: string): Promise<boolean> =>
    (await challenges(db).findOneAndDelete({
      _id: challenge,
      userId,
      expiresAt: { $gt: now },
    })) !== null;

/**
 * Builds the WebAuthn relying party from the settings. Passkeys are bound to the host name of APP_URL, or of PUBLIC_URL
 * if APP_URL is not set. The origins of both URLs are accepted.
 */
export function buildRelyingParty(env: {
  APP_URL: string;
  PUBLIC_URL: string;
  PORT: number;
}): RelyingParty {
  const urls = [env.APP_URL, env.PUBLIC_URL]
    .filter((url) => url !== "")
    .map((url) => new URL(url));
  const [primaryUrl = new URL(`http://localhost:${env.PORT}`)] = urls;
  return {
    id: primaryUrl.hostname,
    origins: [...new Set([primaryUrl, ...urls].map(({ origin }) => origin))],
  };
}

export const viewPasskey = viewOf(PasskeySchema, ({ id }: PasskeyDoc) => ({ id }));
