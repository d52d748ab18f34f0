/** Parses request headers. */
import type { IncomingHttpHeaders } from "node:http";
import { isIPv6 } from "node:net";
import {
  canonicalIds,
  InvalidInputError,
  newId,
  UnauthenticatedError,
} from "#backbone/basics";

const REQUEST_ID = /^[A-Za-z0-9._-]{8,128}$/;
/** Matches a `traceparent` header of W3C Trace Context, version 00. An id that consists only of zeros is invalid. */
const TRACEPARENT = /^00-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}$/;
const IDEMPOTENCY_KEY = /^[\x21-\x7e]{1,200}$/;
const ENTITY_TAG = /^"(\d{1,15})"$/;

/**
 * Returns the client's `X-Request-Id` if it has 8 to 128 letters, digits, dots, hyphens or underscores. Otherwise
 * returns a new id.
 */
export function getOrCreateRequestId(headers: IncomingHttpHeaders): string {
  const header = headers["x-request-id"];
  return typeof header === "string" && REQUEST_ID.test(header)
    ? canonicalIds(header)
    : newId();
}

export function parseTraceparent(headers: IncomingHttpHeaders): string | undefined {
  const header = headers.traceparent;
  return typeof header === "string" && TRACEPARENT.test(header) ? header : undefined;
}

/**
 * Restores an ETag that a proxy has changed while compressing the response: nginx and Cloudflare make it weak, Apache
 * adds a suffix (`"3-gzip"`).
 */
export const normalizeEtag = (tag: string): string =>
  tag
    .trim()
    .replace(/^W\//, "")
    .replace(/(?<!-)-+(gzip|br|zstd|deflate)"$/, '"');

/**
 * Returns the version in the `If-Match` header, such as 3 for `"3"`. Returns undefined if the header is missing or `*`.
 * @throws InvalidInputError if the header has any other form
 */
export function parseIfMatch(headers: IncomingHttpHeaders): number | undefined {
  const header = headers["if-match"];
  if (header === undefined || header === "*") return undefined;
  const version = ENTITY_TAG.exec(normalizeEtag(header))?.[1];
  if (version !== undefined) return Number(version);
  const message = 'must be a single version in quotes, as in the ETag: "3"';
  throw new InvalidInputError(`If-Match ${message}.`, {
    errors: [{ path: "If-Match", message }],
  });
}

/**
 * Returns the `Idempotency-Key` header, or undefined if it is missing.
 * @throws InvalidInputError unless the key has 1 to 200 printable ASCII characters without spaces
 */
export function parseIdempotencyKey(headers: IncomingHttpHeaders): string | undefined {
  const header = headers["idempotency-key"];
  if (header === undefined) return undefined;
  if (typeof header === "string" && IDEMPOTENCY_KEY.test(header)) return header;
  const message = "must have 1 to 200 printable characters without spaces";
  throw new InvalidInputError(`Idempotency-Key ${message}.`, {
    errors: [{ path: "Idempotency-Key", message }],
  });
}

/**
 * Returns whether the client only asks for the stored response of `key`.
 * @throws InvalidInputError if the header has another value or no key applies, because the request would be executed
 */
export function parseReplayOnly(headers: IncomingHttpHeaders, key?: string): boolean {
  const header = headers["idempotency-replay"];
  if (header === undefined) return false;
  if (header === "only" && key !== undefined) return true;
  const message =
    'must be "only", and needs an Idempotency-Key on a route that takes one';
  throw new InvalidInputError(`Idempotency-Replay ${message}.`, {
    errors: [{ path: "Idempotency-Replay", message }],
  });
}

/**
 * Returns the bearer token, or undefined if there is no `Authorization` header.
 * @throws UnauthenticatedError if the header is not of the form `Bearer <token>`
 */
export function parseBearerToken(headers: IncomingHttpHeaders): string | undefined {
  const header = headers.authorization;
  if (header === undefined) return undefined;
  const token = /^Bearer +([A-Za-z0-9._~+/-]+=*)$/i.exec(header)?.[1];
  if (!token)
    throw new UnauthenticatedError(
      "The Authorization header must have the form: Bearer <access token>.",
    );
  return token;
}

/**
 * Returns the client's IP address for rate limits, or its /64 network for IPv6. `X-Forwarded-For` is used only behind
 * our own proxy, and only its last address, because clients can forge the others.
 */
export function getClientIp(
  socketAddress: string | undefined,
  headers: IncomingHttpHeaders,
  trustProxy: boolean,
): string {
  const forwardedIps = trustProxy
    ? String(headers["x-forwarded-for"] ?? "").split(",")
    : [];
  const forwardedIp = forwardedIps.at(-1)?.trim();
  return toIpv6Network(normalizeIp(forwardedIp || socketAddress || "")).slice(0, 64);
}

/** Removes the port, which some proxies such as Azure's add, and converts `::ffff:1.2.3.4` to `1.2.3.4`. */
const normalizeIp = (address: string): string =>
  address
    .replace(/^\[(.*)\](:\d+)?$/, "$1")
    .replace(/^(::ffff:)?([\d.]+)(:\d+)?$/i, "$2");

/**
 * Returns the /64 network of an IPv6 address, such as `2001:db8:1:2::/64`, and any other address unchanged. A client
 * normally controls that whole network, so all its addresses must share one rate limit.
 */
function toIpv6Network(address: string): string {
  if (!isIPv6(address)) return address;
  const [head = [], tail = []] = address
    .replace(/%.*/, "")
    .split("::")
    .map((part) => part.split(":").filter((group) => group !== ""));
  const zeros = Array<string>(Math.max(0, 8 - head.length - tail.length)).fill("0");
  const network = [...head, ...zeros, ...tail]
    .slice(0, 4)
    .map((group) => Number.parseInt(group, 16).toString(16))
    .join(":");
  // A local address such as `::1` has no network prefix, so it is returned unchanged.
  return network === "0:0:0:0" ? address : `${network}::/64`;
}
