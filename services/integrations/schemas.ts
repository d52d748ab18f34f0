/** Schemas for API keys and webhooks. */

import Type, { type Static } from "typebox";
import {
  described,
  Id,
  line,
  nullable,
  oneOf,
  patterned,
  resource,
  Time,
} from "#shared/fields";
import { SCOPES, type Scope } from "./contract-scopes.ts";

/**
 * The event types to which a webhook endpoint can subscribe. Each has a `buildingId`, which decides who receives it,
 * and none contains private messages.
 */
export const WEBHOOK_EVENTS = [
  "ticket.created",
  "ticket.updated",
  "ticket.assigned",
  "ticket.unassigned",
  "ticket.status_changed",
  "ticket.merged",
  "ticket.closed",
  "ticket.sla_breached",
  "ticket_comment.created",
  "booking.created",
  "booking.status_changed",
  "booking.moved",
  "booking.cancelled",
  "booking.checked_in",
  "resource.updated",
  "resident.verified",
  "resident.unverified",
] as const;
export type WebhookEvent = (typeof WEBHOOK_EVENTS)[number];

const Name = line(80);
const BuildingIds = Type.Array(Id, { minItems: 1, maxItems: 100, uniqueItems: true });
const Scopes = Type.Array(Type.Unsafe<Scope>(Type.Enum(SCOPES)), {
  minItems: 1,
  maxItems: SCOPES.length,
  uniqueItems: true,
  description:
    "First segment of the path with read or write: `tickets:read`. `finance`, `staff` and `premises` are the parts of `buildings`.",
});
const EventTypes = Type.Array(Type.Unsafe<WebhookEvent>(Type.Enum([...WEBHOOK_EVENTS])), {
  minItems: 1,
  maxItems: WEBHOOK_EVENTS.length,
  uniqueItems: true,
  description: "The AsyncAPI document describes their payloads.",
});
const Url = patterned(
  "^https?://[^\\s@]+$",
  "must be a URL without a user name, such as https://example.com/hooks",
  {
    maxLength: 1_000,
    examples: ["https://example.com/hooks"],
    description: "It must use https and have a public address.",
  },
);

export const createKeyParams = {
  name: Name,
  buildingIds: BuildingIds,
  scopes: Scopes,
  expiresInDays: Type.Optional(Type.Integer({ minimum: 1, maximum: 730, default: 365 })),
};
export const ApiKeySchema = Type.Object({
  id: Id,
  name: Type.String(),
  buildingIds: Type.Array(Id),
  scopes: Scopes,
  createdAt: Time,
  expiresAt: Time,
  lastUsedAt: nullable(described(Time, "Rounded to the hour.")),
});
export const NewApiKeySchema = Type.Object({
  ...ApiKeySchema.properties,
  key: Type.String({ description: "Use it as a bearer token. It can't be shown again." }),
});

export const createEndpointParams = {
  url: Url,
  buildingIds: BuildingIds,
  eventTypes: EventTypes,
};
const EndpointStatusSchema = oneOf("active", "disabled");
const DisabledBecauseSchema = oneOf(
  "by_hand",
  "gone",
  "failing",
  "owner_not_manager",
  "key_ended",
  "secret_exposed",
);
export const EndpointSchema = Type.Object({
  ...resource,
  ...createEndpointParams,
  url: Type.String(),
  status: EndpointStatusSchema,
  disabledBecause: nullable(
    described(
      DisabledBecauseSchema,
      "`gone`: the endpoint returned 410. `failing`: one message could not be delivered within a day, and no later one either. `owner_not_manager`: whoever has set its URL or enabled it no longer manages one of the buildings. `key_ended`: that was done with an API key that is revoked or expired. `secret_exposed`: one of these applies to whoever has changed its secret.",
    ),
  ),
});
export type DisabledBecause = Static<typeof DisabledBecauseSchema>;
export const NewEndpointSchema = Type.Object({
  ...EndpointSchema.properties,
  secret: Type.String({
    description:
      "For verifying signatures (standardwebhooks.com). It can't be shown again.",
  }),
});
export const updateEndpointParams = {
  id: Id,
  url: Type.Optional(Url),
  eventTypes: Type.Optional(EventTypes),
  status: Type.Optional(EndpointStatusSchema),
};

const DeliveryStatusSchema = oneOf("waiting", "delivered", "failed", "dropped");
export const WebhookDeliverySchema = Type.Object({
  id: Type.String(),
  endpointId: Id,
  eventId: Type.String({
    description:
      "Also in the header `webhook-id`. It is the same for every attempt, so that receivers can recognise duplicates.",
  }),
  eventType: Type.String(),
  status: DeliveryStatusSchema,
  tries: Type.Array(
    Type.Object({
      at: Time,
      answer: nullable(
        Type.Integer({ description: "HTTP status. null: there was no response." }),
      ),
      fault: nullable(
        Type.String({ description: "Code for the reason why there was no response." }),
      ),
    }),
    { description: "The last 20 attempts." },
  ),
  createdAt: Time,
});
