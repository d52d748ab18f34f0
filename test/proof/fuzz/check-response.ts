/** Checks a response against the OpenAPI document. */
import { gunzipSync } from "node:zlib";
import type { RawResponse } from "./http.ts";
import type { Content, Operation } from "./operations.ts";
import type { RawRequest } from "./requests.ts";

const MAX_RESPONSE_MS = 15_000;
/** The header that a response with each of these statuses must have. */
const REQUIRED_HEADERS: Readonly<Record<number, string>> = {
  401: "www-authenticate",
  405: "allow",
  429: "retry-after",
  503: "retry-after",
};

/** Returns a description of what is wrong with the response to this request, or undefined if nothing is wrong. */
export function findProblem(
  operation: Operation,
  request: RawRequest,
  response: RawResponse,
): string | undefined {
  const { status, durationMs } = response;
  if (status >= 500) return `${status}: a failure of the server`;
  if (durationMs > MAX_RESPONSE_MS)
    return `answered after ${Math.round(durationMs / 1000)} s`;
  return (
    findResponseProblem(operation, response) ??
    findWrongAcceptance(operation, request, status)
  );
}

/** Checks a response's status, headers and body against the OpenAPI document. Returns the first problem, or undefined. */
export function findResponseProblem(
  operation: Operation,
  response: Omit<RawResponse, "durationMs">,
): string | undefined {
  const { status } = response;
  const content = operation.responses.get(status);
  if (!content) return `${status} is not documented`;
  const requiredHeader = REQUIRED_HEADERS[status];
  if (requiredHeader && !response.headers[requiredHeader])
    return `${status} without ${requiredHeader}`;
  if (!response.headers["x-request-id"]) return "no X-Request-Id";
  return findBodyProblem(content, response);
}

function findBodyProblem(
  content: Content,
  { status, headers, body }: Omit<RawResponse, "durationMs">,
): string | undefined {
  const type = headers["content-type"]?.split(";", 1)[0]?.trim() ?? "";
  if (content.size === 0)
    return body.length > 0
      ? `${status} with a body, where none is documented`
      : undefined;
  const media = content.get(type) ?? content.get("*/*");
  if (!media)
    return `${status} as "${type}", where ${[...content.keys()].join(" or ")} is documented`;
  if (!/json$/.test(type)) return undefined;
  let value: unknown;
  try {
    value = JSON.parse(
      (headers["content-encoding"] === "gzip" ? gunzipSync(body) : body).toString(),
    );
  } catch {
    return `${status}: the body is not JSON`;
  }
  const [firstError] = media.check(value);
  if (firstError)
    return `${status}: the body does not fit its schema, ${firstError.path} ${firstError.message}`;
  const statusInBody = (value as { status?: unknown }).status;
  if (type === "application/problem+json" && statusInBody !== status)
    return `${status}: the problem says ${statusInBody}`;
  return undefined;
}

/**
 * Returns a problem if the server has accepted a request that it must reject, because the body is invalid or a required
 * token is missing.
 */
function findWrongAcceptance(
  operation: Operation,
  request: RawRequest,
  status: number,
): string | undefined {
  const isRejected = status >= 400;
  if (isRejected) return undefined;
  const isUnauthenticated =
    request.caller === "anonymous" || request.caller === "garbage";
  if (
    operation.secured &&
    isUnauthenticated &&
    !request.corruptionKinds.includes("header")
  )
    return `${status} without a token`;
  const schemaError =
    request.json &&
    operation.body?.content.get("application/json")?.check(request.json.value)[0];
  if (schemaError && survivesJsonRoundTrip(request.json?.value))
    return `${status} for a body that the document forbids: ${schemaError.path} ${schemaError.message}`;
  return undefined;
}

/**
 * Returns whether the value serializes to the same JSON text after a round trip. If it doesn't, the body that was sent
 * may differ from the generated value, so its acceptance is not reported.
 */
const survivesJsonRoundTrip = (value: unknown): boolean => {
  try {
    return JSON.stringify(JSON.parse(JSON.stringify(value))) === JSON.stringify(value);
  } catch {
    return false;
  }
};
