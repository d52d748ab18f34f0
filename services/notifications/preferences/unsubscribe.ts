/**
 * Links for unsubscribing from a kind of e-mail without logging in. The token contains person and topic, and is signed.
 * It never expires, because old e-mails must work too, and it permits nothing else.
 */
import type { Db } from "mongodb";
import { isId } from "#backbone/basics";
import { parseSignedToken, signToken } from "#shared/access/signed";
import { loadOrCreateSecret } from "#shared/mongo/secret";
import { UnsubscribeTokenError } from "../errors.ts";
import { OPTIONAL_TOPICS, type OptionalTopic, type Topic } from "../topics.ts";

export type UnsubscribeUrl = (userId: string, topic: Topic) => Promise<string>;

export interface Unsubscription {
  userId: string;
  topic: OptionalTopic;
}

export const loadSecret = async (db: Db): Promise<Buffer> =>
  Buffer.from(await loadOrCreateSecret(db, "unsubscribe"), "base64");

/** `{userId}.{topic}.{signature}` */
export const unsubscribeToken = (secret: Buffer, userId: string, topic: Topic): string =>
  signToken(secret, "unsubscribe", `${userId}.${topic}`);

/** @throws UnsubscribeTokenError */
export function readToken(secret: Buffer, token: string): Unsubscription {
  const [userId, name] = parseSignedToken(secret, "unsubscribe", token);
  const topic = OPTIONAL_TOPICS.find((known) => known === name);
  if (!topic || !isId(userId)) throw new UnsubscribeTokenError();
  return { userId, topic };
}
