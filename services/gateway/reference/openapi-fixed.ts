/** Parts of the OpenAPI document that are the same for every route: headers, errors, health checks. */

import { STATUS_TITLES } from "../responses/problem.ts";
import { type JsonObject, omitUndefined } from "./json-schema.ts";

const JSON_TYPE = "application/json";
const PROBLEM_TYPE = "application/problem+json";

export const HEADER_PARAMETERS: JsonObject = {
  RequestId: {
    name: "X-Request-Id",
    in: "header",
    required: false,
    description:
      "An id that is attached to everything that the request causes, such as events and log lines. The server generates one if the header is absent.",
    schema: { type: "string", pattern: "^[A-Za-z0-9._-]{8,128}$" },
  },
  LastEventId: {
    name: "Last-Event-ID",
    in: "header",
    required: false,
    description: "The `id` of the last event received. It takes precedence over `after`.",
    schema: { type: "string", pattern: "^[0-9]{1,15}$" },
  },
  IfMatch: {
    name: "If-Match",
    in: "header",
    required: false,
    description: "Execute the request only if the resource still has this version.",
    schema: { type: "string", examples: ['"3"'] },
  },
  IfNoneMatch: {
    name: "If-None-Match",
    in: "header",
    required: false,
    description:
      "ETags known to the client. The response is 304 if one of them is current.",
    schema: { type: "string", examples: ['"3"'] },
  },
  RefreshTokenIn: {
    name: "Refresh-Token-In",
    in: "header",
    required: false,
    description:
      "With the value `cookie`, the refresh token is kept in a cookie that scripts can't read, and the field `refreshToken` is empty. Only pages that this server serves can use it. The console sends `console-cookie`, and gets a cookie of its own.",
    schema: { type: "string", enum: ["cookie", "console-cookie"] },
  },
  IdempotencyKey: {
    name: "Idempotency-Key",
    in: "header",
    required: false,
    description:
      "If you repeat a request with the same key and body within 24 hours, nothing changes, and you get the stored response with `Idempotency-Replayed: true`. A response that contains a secret is not stored. Repeating such a request also changes nothing, but returns 409 IDEMPOTENCY_ANSWER_SHOWN_ONCE. With the header `Idempotency-Replay: only`, a request whose key is unused is not executed, and gets 409 CONFLICT.",
    schema: { type: "string", pattern: "^[\\x21-\\x7e]{1,200}$" },
  },
};

export const PROBLEM_SCHEMA: JsonObject = {
  type: "object",
  required: ["type", "title", "status", "detail", "code", "requestId"],
  properties: {
    type: { type: "string", format: "uri-reference" },
    title: { type: "string" },
    status: { type: "integer" },
    detail: { type: "string" },
    code: {
      type: "string",
      description: "A fixed error code that your application can rely on.",
    },
    requestId: { type: "string" },
    traceId: {
      type: "string",
      description:
        "The id of the request's trace (W3C Trace Context). It is present if tracing is enabled.",
    },
    errors: {
      type: "array",
      items: {
        type: "object",
        required: ["path", "message"],
        properties: {
          path: { type: "string", description: "The invalid field, as a JSON pointer." },
          message: { type: "string" },
          code: {
            type: "string",
            description:
              "A fixed code for the reason. It is given for errors in an uploaded file.",
          },
          values: {
            type: "object",
            additionalProperties: true,
            description:
              "The values for the placeholders in a translated message for `code`.",
          },
        },
      },
    },
    reason: {
      type: "string",
      description:
        "With status 401 for a refresh: why the session was ended, such as `password_changed`.",
    },
    legal: {
      type: "array",
      items: { type: "string" },
      description:
        "With status 409: the transitions that are permitted from the resource's current status.",
    },
    current: {
      type: "integer",
      description: "With status 409: the resource's current version.",
    },
    conflicts: {
      type: "array",
      items: { type: "object" },
      description: "With status 409: the items that the request conflicts with.",
    },
    table: {
      type: "object",
      description:
        "With status 422 from an import: how the file was interpreted, in the same form as in the response to a dry run.",
    },
  },
};

/**
 * The statuses whose responses can have a `Retry-After` header. 409 is among them, because a repeated request gets it
 * while the first request with the same `Idempotency-Key` is still running.
 */
const RETRYABLE_STATUSES = new Set(["409", "429", "503"]);
const RETRY_AFTER: JsonObject = {
  "Retry-After": {
    description: "The number of seconds to wait before you repeat the request.",
    schema: { type: "integer" },
  },
};

export function buildProblemResponses(): JsonObject {
  const statuses = Object.entries(STATUS_TITLES).filter(([status]) => status !== "405");
  return Object.fromEntries(
    statuses.map(([status, title]) => [
      status,
      omitUndefined({
        description: title,
        headers: RETRYABLE_STATUSES.has(status) ? RETRY_AFTER : undefined,
        content: { [PROBLEM_TYPE]: { schema: { $ref: "#/components/schemas/Problem" } } },
      }),
    ]),
  );
}

const buildHealthOperation = (
  operationId: string,
  summary: string,
  statuses: Record<string, string>,
): JsonObject => ({
  get: {
    operationId,
    summary,
    tags: ["health"],
    security: [],
    responses: Object.fromEntries(
      Object.entries(statuses).map(([status, description]) => [
        status,
        { description, content: { [JSON_TYPE]: { schema: { type: "object" } } } },
      ]),
    ),
  },
});

export const HEALTH_PATHS: Readonly<Record<string, JsonObject>> = {
  "/health/live": buildHealthOperation(
    "health.live",
    "Check that the process is running",
    {
      200: "Live",
    },
  ),
  "/health/ready": buildHealthOperation(
    "health.ready",
    "Check whether the node can serve requests, and show the state of each dependency",
    {
      200: "The node serves requests. Its status is `ready`, `degraded` if a service is down or some work is stuck, or `unavailable` if MongoDB confirms no writes. `problems` lists each cause with its remedy.",
      503: "No request can be served",
    },
  ),
};
