import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { listHoldingsAction } from "#shared/access/holdings-contract";
import {
  type ActionsOf,
  action,
  defineContract,
  type EventsOf,
  event,
} from "#shared/contract";
import { byId, command, creation, exportPerson, Id } from "#shared/fields";
import { failedDeliveryActions } from "#shared/operations/failed-deliveries";
import { ActorSchema } from "../iam/contract.ts";
import { settings } from "./contract-settings.ts";
import {
  ApiKeySchema,
  createEndpointParams,
  createKeyParams,
  EndpointSchema,
  NewApiKeySchema,
  NewEndpointSchema,
  updateEndpointParams,
  WEBHOOK_EVENTS,
  WebhookDeliverySchema,
} from "./schemas.ts";

export { getWidestScope, listAcceptedScopes } from "./contract-scopes.ts";

/**
 * The prefix of every API key. It distinguishes an API key from a user's access token, because both are sent as bearer
 * tokens.
 */
export const KEY_PREFIX = "rk_";

const DELIVERIES_PATH = "/webhook-endpoints/{id}/deliveries";

export const integrations = defineContract({
  service: "integrations",
  summary: "API keys and webhooks, for connecting other programs.",
  settings,
  processing: {
    purpose: "Managers and residents connect their programs to the building.",
    afterDeletion: "A record that something was sent, without the person's texts.",
    sentTo: [
      {
        who: "servers registered by managers (webhooks)",
        what: "events of their building, with their content",
      },
    ],
    expires: {
      api_keys: { what: "API keys", period: "until they expire" },
      webhook_deliveries: { what: "webhook deliveries", period: "14 days" },
    },
  },
  schemas: {
    ApiKey: ApiKeySchema,
    NewApiKey: NewApiKeySchema,
    WebhookEndpoint: EndpointSchema,
    NewWebhookEndpoint: NewEndpointSchema,
    WebhookDelivery: WebhookDeliverySchema,
  },
  events: {
    "api_key.created": event({ keyId: Id, ownerId: Id }),
    // An endpoint was created, or has got another URL.
    "webhook_endpoint.url_set": event({ endpointId: Id, ownerId: Id }),
    "webhook_endpoint.disabled": event({
      endpointId: Id,
      buildingIds: Type.Array(Id),
      ownerId: Id,
      reason: Type.String(),
      host: Type.Optional(Type.String()),
    }),
  },
  whilePaused: "No webhooks are sent for new events.",
  consumes: [...WEBHOOK_EVENTS, "user.deleted", "user.role_changed"],
  actions: {
    createKey: action({
      summary:
        "Create an API key with some scopes, for some of the buildings that the caller manages. It needs a confirmed session",
      access: "manager",
      params: createKeyParams,
      result: NewApiKeySchema,
      rest: creation("/api-keys", "/api-keys", { perMinute: 30, shownOnce: true }),
    }),
    listKeys: action({
      summary: "List the caller's API keys, newest first",
      access: "user",
      params: pagingParams,
      result: pageOf(ApiKeySchema),
      rest: { method: "GET", path: "/api-keys" },
    }),
    revokeKey: action({
      summary: "Revoke an API key immediately and permanently",
      access: "user",
      params: byId,
      rest: { method: "DELETE", path: "/api-keys/{id}", status: 204 },
    }),
    authenticate: action({
      summary:
        "Return the owner of an API key, with the rights that both the owner and the key have",
      access: "internal",
      params: { key: Type.String() },
      result: Type.Object({ actor: ActorSchema, scopes: Type.Array(Type.String()) }),
    }),
    createEndpoint: action({
      summary:
        "Register a URL that receives signed events of some of the caller's buildings. It needs a confirmed session",
      access: "manager",
      params: createEndpointParams,
      result: NewEndpointSchema,
      rest: creation("/webhook-endpoints", "/webhook-endpoints/{id}", {
        shownOnce: true,
        perMinute: 30,
      }),
    }),
    listEndpoints: action({
      summary:
        "List the webhook endpoints of the buildings that the caller manages, newest first",
      access: "manager",
      params: pagingParams,
      result: pageOf(EndpointSchema),
      rest: { method: "GET", path: "/webhook-endpoints" },
    }),
    getEndpoint: action({
      summary: "Show a webhook endpoint",
      access: "manager",
      params: byId,
      result: EndpointSchema,
      rest: { method: "GET", path: "/webhook-endpoints/{id}" },
    }),
    updateEndpoint: action({
      summary:
        "Change, disable or enable a webhook endpoint. Another URL needs a confirmed session",
      access: "manager",
      params: updateEndpointParams,
      result: EndpointSchema,
      rest: { method: "PATCH", path: "/webhook-endpoints/{id}" },
    }),
    rotateSecret: action({
      summary:
        "Create a new signing secret. For a day, messages are also signed with the old one. It needs a confirmed session",
      access: "manager",
      params: byId,
      result: NewEndpointSchema,
      rest: {
        ...command("/webhook-endpoints/{id}/secret"),
        perMinute: 30,
        shownOnce: true,
      },
    }),
    deleteEndpoint: action({
      summary: "Delete a webhook endpoint and its pending deliveries",
      access: "manager",
      params: byId,
      rest: { method: "DELETE", path: "/webhook-endpoints/{id}", status: 204 },
    }),
    listDeliveries: action({
      summary:
        "List the deliveries of the last 14 days with their responses, newest first",
      access: "manager",
      params: { id: Id, ...pagingParams },
      result: pageOf(WebhookDeliverySchema),
      rest: { method: "GET", path: DELIVERIES_PATH },
    }),
    resend: action({
      summary: "Repeat a delivery immediately",
      access: "manager",
      params: { id: Id, deliveryId: Id },
      result: WebhookDeliverySchema,
      rest: { ...command(`${DELIVERIES_PATH}/{deliveryId}/resend`), perMinute: 60 },
    }),
    ...failedDeliveryActions,
    listHoldings: listHoldingsAction,
    exportPerson: exportPerson({
      apiKeys: Type.Array(ApiKeySchema),
      webhookEndpoints: Type.Array(EndpointSchema),
    }),
  },
});

declare module "#shared/contract" {
  interface EventTypes extends EventsOf<typeof integrations> {}
  interface ActionTypes extends ActionsOf<typeof integrations> {}
}
