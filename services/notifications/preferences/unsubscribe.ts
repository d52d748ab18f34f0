/**
 * Tokens for the links that turn off the e-mails of one topic without a login. A token contains the user's id and the
 * topic, and is signed. It never expires, because the links in old e-mails must keep working, and it permits nothing
 * else.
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

/** Returns a token of the form `{userId}.{topic}.{signature}`. */
export const createUnsubscribeToken = (
  secret: Buffer,
  userId: string,
  topic: Topic,
): string => signToken(secret, "unsubscribe", `${userId}.${topic}`);

/**
 * Verifies a token, and returns its user id and topic.
 * @throws UnsubscribeTokenError if the signature is wrong, or the topic can't be turned off
 */
export function parseUnsubscribeToken(secret: Buffer, token: string): Unsubscription {
  const [userId, name] = parseSignedToken(secret, "unsubscribe", token);
  const topic = OPTIONAL_TOPICS.find((candidate) => candidate === name);
  if (!topic || !isId(userId)) throw new UnsubscribeTokenError();
  return { userId, topic };
}
