/** The stored documents for API keys, webhook endpoints and webhook deliveries, and the rules that apply to them. */

import { createHash, createHmac } from "node:crypto";
import { DAY_MS, later } from "#backbone/basics";
import { isEqualInConstantTime } from "#shared/access/signed";
import type { Actor } from "#shared/actor";
import { isAdmin, isManagerOf } from "#shared/actor";
import type { ResourceDoc } from "#shared/fields";
import { viewOf } from "#shared/view";
import { KEY_PREFIX } from "./contract.ts";
import type { Scope } from "./contract-scopes.ts";
import {
  ApiKeySchema,
  type DisabledBecause,
  EndpointSchema,
  WebhookDeliverySchema,
  type WebhookEvent,
} from "./schemas.ts";

export interface ApiKeyDoc {
  _id: string;
  ownerId: string;
  name: string;
  /**
   * The SHA-256 hash of the key's secret. A fast hash is safe here, because the secret has 256 random bits and can't be
   * guessed.
   */
  hash: string;
  buildingIds: string[];
  scopes: Scope[];
  createdAt: Date;
  /** When the key expires. A TTL index then deletes the document. */
  expiresAt: Date;
  lastUsedAt: Date | null;
}
/** The user who made a change, and the API key that they used for it, if any. */
export interface Principal {
  userId: string;
  keyId: string | null;
}
export interface EndpointDoc extends ResourceDoc {
  /**
   * The user who last set the URL or enabled the endpoint. The endpoint is disabled if this user stops managing one of
   * its buildings.
   */
  ownerId: string;
  /** The API key with which the owner set the URL or enabled the endpoint, if they used one. */
  keyId?: string | null;
  /**
   * The user who last changed the secret. They have seen it and could forge messages, so the endpoint is disabled if
   * they lose their rights.
   */
  secretBy?: Principal | null;
  url: string;
  buildingIds: string[];
  eventTypes: WebhookEvent[];
  /**
   * The secret with which messages are signed, and which the receiver knows too. It consists of `whsec_` and 32 bytes
   * in base64.
   */
  secret: string;
  /**
   * The previous secret. Messages are signed with it too until the time `until`, so that the receiver has time to
   * switch.
   */
  formerSecret?: { secret: string; until: Date };
  status: "active" | "disabled";
  disabledBecause: DisabledBecause | null;
  deliveredAt: Date | null;
}
export interface DeliveryDoc {
  _id: string;
  endpointId: string;
  eventId: string;
  eventType: WebhookEvent;
  occurredAt: Date;
  payload: object;
  /**
   * The ids of the users whose personal data may be in the payload. These data are erased when one of their accounts is
   * deleted.
   */
  person?: string | string[];
  status: "waiting" | "delivered" | "failed" | "dropped";
  tries: { at: Date; answer: number | null; fault: string | null }[];
  createdAt: Date;
}

export const hashKey = (secret: string): string =>
  createHash("sha256").update(secret).digest("base64url");
/** Builds the API key that its owner sees, such as `rk_<id>.<secret>`. */
export const formatApiKey = (id: string, secret: string): string =>
  `${KEY_PREFIX}${id}.${secret}`;

/** Splits an API key into its id and its secret. Returns undefined if the string does not have the form of an API key. */
export function parseApiKey(key: string): { id: string; secret: string } | undefined {
  const [, id, secret] = /^rk_([0-9a-f-]{36})\.([\w-]{43})$/.exec(key) ?? [];
  return id && secret ? { id, secret } : undefined;
}

export const isValidSecret = (
  { hash, expiresAt }: ApiKeyDoc,
  secret: string,
  now: Date,
): boolean => isEqualInConstantTime(hash, hashKey(secret)) && expiresAt > now;

/**
 * Returns the actor (the identity and roles) with which an API key's requests run. The actor is a manager in each of
 * the key's buildings that the key's owner still manages. The actor has none of the owner's other roles or residencies.
 */
export const buildKeyActor = ({ _id, buildingIds }: ApiKeyDoc, owner: Actor): Actor => ({
  userId: owner.userId,
  sessionId: _id,
  keyId: _id,
  roles: buildingIds
    .filter((id) => isManagerOf(owner, id))
    .map((buildingId) => ({ role: "manager", buildingId })),
  memberships: [],
});

export const managesAll = (actor: Actor, buildingIds: readonly string[]): boolean =>
  buildingIds.every((id) => isManagerOf(actor, id));

/** Returns a MongoDB filter for the webhook endpoints whose buildings are all managed by the user. */
export function buildManagedFilter(actor: Actor): object {
  if (isAdmin(actor)) return {};
  const managedIds = actor.roles.flatMap(({ role, buildingId }) =>
    role === "manager" ? (buildingId ?? []) : [],
  );
  return { buildingIds: { $in: managedIds, $not: { $elemMatch: { $nin: managedIds } } } };
}

export const viewKey = viewOf(ApiKeySchema);
export const viewEndpoint = viewOf(EndpointSchema);
export const viewDelivery = viewOf(WebhookDeliverySchema);

/**
 * How long the previous secret is still used after a rotation, so that the receiver has time to switch to the new one.
 */
const SECRET_OVERLAP_MS = DAY_MS;
export const buildSecretRotation = (
  { secret }: EndpointDoc,
  newSecret: string,
  now: Date,
) => ({
  secret: newSecret,
  formerSecret: { secret, until: later(now, SECRET_OVERLAP_MS) },
});
type Secrets = Pick<EndpointDoc, "secret" | "formerSecret">;
const listValidSecrets = ({ secret, formerSecret }: Secrets, now: Date): string[] =>
  formerSecret && formerSecret.until > now ? [secret, formerSecret.secret] : [secret];

/**
 * Builds the headers and body of a webhook request, signed as standardwebhooks.com specifies.
 * @param now the time of this attempt, which is part of the signature
 */
export function buildSignedMessage(
  { eventId, eventType, occurredAt, payload }: DeliveryDoc,
  secrets: Secrets,
  now: Date,
) {
  const body = JSON.stringify({
    type: eventType,
    timestamp: occurredAt.toISOString(),
    data: payload,
  });
  const seconds = String(Math.floor(now.getTime() / 1_000));
  const signatures = listValidSecrets(secrets, now).map((secret) => {
    const key = Buffer.from(secret.replace(/^whsec_/, ""), "base64");
    return `v1,${createHmac("sha256", key).update(`${eventId}.${seconds}.${body}`).digest("base64")}`;
  });
  const headers = {
    "content-type": "application/json",
    "user-agent": "residents-webhooks/1",
    "webhook-id": eventId,
    "webhook-timestamp": seconds,
    "webhook-signature": signatures.join(" "),
  };
  return { headers, body };
}

const [SECOND, MINUTE, HOUR] = [1_000, 60_000, 3_600_000];
/** The delays between the attempts to deliver a webhook. They allow nine attempts within a day. */
const RETRY_DELAYS_MS = [
  5 * SECOND,
  MINUTE,
  5 * MINUTE,
  30 * MINUTE,
  2 * HOUR,
  4 * HOUR,
  6 * HOUR,
  10 * HOUR,
];
/** Returns the delay before the next attempt, or null if the delivery has failed permanently. */
export const getRetryDelayMs = (failures: number): number | null =>
  RETRY_DELAYS_MS[failures - 1] ?? null;

/**
 * Returns true if the endpoint has accepted no message since the given time. When a delivery has failed permanently,
 * the caller passes that delivery's creation time, and disables the endpoint if the result is true.
 */
export const isFailing = (
  { deliveredAt }: Pick<EndpointDoc, "deliveredAt">,
  since: Date,
): boolean => deliveredAt === null || deliveredAt < since;
