/** Stored passkeys and challenges. A challenge can be used once within five minutes. */

import type { Db } from "mongodb";
import { later } from "#backbone/basics";
import { declareCollection } from "#shared/mongo/collection";
import { viewOf } from "#shared/view";
import { PasskeySchema } from "./contract.ts";

export interface PasskeyDoc {
  /** Credential id created by the device, in base64url. */
  _id: string;
  /** Public id. */
  id: string;
  userId: string;
  name: string;
  /** COSE, base64url. */
  publicKey: string;
  /** Signature counter, if the device has one. A decreasing value indicates a copied passkey. */
  counter: number;
  transports: string[];
  createdAt: Date;
  lastUsedAt: Date | null;
}
/** The domain of passkeys, and the origins that may use them. */
export interface Party {
  id: string;
  origins: string[];
}
interface ChallengeDoc {
  /** base64url */
  _id: string;
  /** The user adding a passkey. null: a login. */
  userId: string | null;
  /** Used by the TTL index. */
  expiresAt: Date;
}

export const CHALLENGE_LIFE_MS = 5 * 60_000;
/** Limit per account. */
export const MOST_PASSKEYS = 20;

export const passkeys = declareCollection<PasskeyDoc>("passkeys");
export const challenges = declareCollection<ChallengeDoc>("challenges");

/** Loaded on first use, because it contains certificates of all manufacturers. */
export const webauthn = () => import("@simplewebauthn/server");

export async function keepChallenge(
  db: Db,
  challenge: string,
  userId: string | null,
  now: Date,
): Promise<void> {
  const expiresAt = later(now, CHALLENGE_LIFE_MS);
  await challenges(db).insertOne({ _id: challenge, userId, expiresAt });
}

/** Deletes the challenge, so that a signature can't be used twice. */
export const takeChallenge =
  (db: Db, userId: string | null, now: Date) =>
  async (challenge: string): Promise<boolean> =>
    (await challenges(db).findOneAndDelete({
      _id: challenge,
      userId,
      expiresAt: { $gt: now },
    })) !== null;

/** The origins that may use the passkeys: the app, and this server's own pages. */
export function partyOf(env: {
  APP_URL: string;
  PUBLIC_URL: string;
  PORT: number;
}): Party {
  const homes = [env.APP_URL, env.PUBLIC_URL]
    .filter((url) => url !== "")
    .map((url) => new URL(url));
  const [first = new URL(`http://localhost:${env.PORT}`)] = homes;
  return {
    id: first.hostname,
    origins: [...new Set([first, ...homes].map(({ origin }) => origin))],
  };
}

export const viewPasskey = viewOf(PasskeySchema, ({ id }: PasskeyDoc) => ({ id }));
