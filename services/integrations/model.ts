/** Documents and rules for API keys, webhook endpoints and deliveries. */

import { createHash, createHmac } from "node:crypto";
import { DAY_MS, later } from "#backbone/basics";
import { isSame } from "#shared/access/signed";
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
  /** SHA-256. The secret has 256 bits, so the hash can't be reversed by guessing. */
  hash: string;
  buildingIds: string[];
  scopes: Scope[];
  createdAt: Date;
  /** Used by the TTL index. */
  expiresAt: Date;
  lastUsedAt: Date | null;
}
/** A person, and the API key if they acted through one. */
export interface Backer {
  userId: string;
  keyId: string | null;
}
export interface EndpointDoc extends ResourceDoc {
  /** Who has last set the URL or enabled the endpoint. */
  ownerId: string;
  /** The API key with which they did it. */
  keyId?: string | null;
  /** Who was shown the secret when it was last changed, and could forge messages with it. */
  secretBy?: Backer | null;
  url: string;
  buildingIds: string[];
  eventTypes: WebhookEvent[];
  /** `whsec_` and 32 bytes in base64, shared with the receiver. */
  secret: string;
  /** The previous secret, also used for signatures until then. */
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
  /** The person whose data are in the payload. They are erased when the account is deleted. */
  person?: string;
  status: "waiting" | "delivered" | "failed" | "dropped";
  tries: { at: Date; answer: number | null; fault: string | null }[];
  createdAt: Date;
}

export const hashKey = (secret: string): string =>
  createHash("sha256").update(secret).digest("base64url");
/** Builds the API key that its owner sees, such as `rk_<id>.<secret>`. */
export const formatApiKey = (id: string, secret: string): string =>
  `${KEY_PREFIX}${id}.${secret}`;

/** Splits a key into id and secret. undefined: not an API key. */
export function parseApiKey(key: string): { id: string; secret: string } | undefined {
  const [, id, secret] = /^rk_([0-9a-f-]{36})\.([\w-]{43})$/.exec(key) ?? [];
  return id && secret ? { id, secret } : undefined;
}

export const isValidSecret = (
  { hash, expiresAt }: ApiKeyDoc,
  secret: string,
  now: Date,
): boolean => isSame(hash, hashKey(secret)) && expiresAt > now;

/** A key manages those of its buildings that its owner still manages, and has none of their personal rights. */
export const actorOfKey = ({ _id, buildingIds }: ApiKeyDoc, owner: Actor): Actor => ({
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

/** Endpoints of which the caller manages all buildings. */
export function managedBy(actor: Actor): object {
  if (isAdmin(actor)) return {};
  const managedIds = actor.roles.flatMap(({ role, buildingId }) =>
    role === "manager" ? (buildingId ?? []) : [],
  );
  return { buildingIds: { $in: managedIds, $not: { $elemMatch: { $nin: managedIds } } } };
}

export const viewKey = viewOf(ApiKeySchema);
export const viewEndpoint = viewOf(EndpointSchema);
export const viewDelivery = viewOf(WebhookDeliverySchema);

/** Time for the receiver to change to a new secret, in milliseconds. */
const OVERLAP_MS = DAY_MS;
export const rotated = ({ secret }: EndpointDoc, next: string, now: Date) => ({
  secret: next,
  formerSecret: { secret, until: later(now, OVERLAP_MS) },
});
type Secrets = Pick<EndpointDoc, "secret" | "formerSecret">;
const listValidSecrets = ({ secret, formerSecret }: Secrets, now: Date): string[] =>
  formerSecret && formerSecret.until > now ? [secret, formerSecret.secret] : [secret];

/** Headers and body as specified by standardwebhooks.com. @param now time of this attempt */
export function signedMessage(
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
/** Nine attempts within a day. */
const PAUSES_MS = [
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
  PAUSES_MS[failures - 1] ?? null;

/** After a message could not be delivered for a day: whether no later message was delivered either. */
export const isFailing = (
  { deliveredAt }: Pick<EndpointDoc, "deliveredAt">,
  since: Date,
): boolean => deliveredAt === null || deliveredAt < since;
