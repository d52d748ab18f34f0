/**
 * Declares the actions that list and retry outgoing messages, such as e-mails and webhooks, that have failed
 * permanently. Every domain that sends messages implements these actions, and the `ops` service merges their results.
 */
import Type, { type Static } from "typebox";
import { action } from "#shared/contract";
import { described, Id, nullable, oneOf, Time } from "#shared/fields";

export const DeliveryChannel = oneOf("email", "sms", "push", "webhook");

export const FailedDeliverySchema = Type.Object({
  id: Id,
  channel: DeliveryChannel,
  what: Type.String({
    description: "The name of the message's template or, for a webhook, the event type.",
  }),
  recipientId: described(
    nullable(Id),
    "The id of the person or of the webhook endpoint. It is null if the message was sent to an address that has no account.",
  ),
  cause: Type.String({
    description: "The code of the last failure, such as REFUSED or HTTP_500.",
  }),
  failedAt: Time,
});
export type FailedDelivery = Static<typeof FailedDeliverySchema>;

export const failedDeliveryActions = {
  listFailed: action({
    summary: "List the deliveries that have failed for good, by falling id",
    access: "internal",
    params: {
      channel: Type.Optional(DeliveryChannel),
      before: Type.Optional(Id),
      limit: Type.Integer({ minimum: 1, maximum: 1_000 }),
    },
    result: Type.Object({ items: Type.Array(FailedDeliverySchema) }),
  }),
  retryFailed: action({
    summary: "Send a delivery again that has failed for good",
    access: "internal",
    params: { channel: DeliveryChannel, id: Id },
    result: FailedDeliverySchema,
  }),
};
