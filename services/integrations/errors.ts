import { at, conflict, failure, invalid, unauthenticated } from "#backbone/basics";

export const ApiKeyInvalidError = unauthenticated(
  "API_KEY_INVALID",
  "This API key is invalid, revoked or expired, or its owner manages none of its buildings. Create a new one.",
);
export const WebhookUrlError = invalid(
  "WEBHOOK_URL_NOT_HTTPS",
  "The URL must begin with https://, because the messages are confidential.",
  at("/url", "must begin with https://"),
);
export const EndpointDisabledError = conflict(
  "WEBHOOK_ENDPOINT_DISABLED",
  'This endpoint is disabled. Enable it first: PATCH it with "status": "active".',
);

/**
 * Thrown if a webhook endpoint responded with neither a 2xx status nor 410 (Gone), so that the delivery job is retried.
 * The status or network error of each attempt is stored in the delivery's field `tries`.
 */
export const NotTakenError = failure("WEBHOOK_NOT_TAKEN");
