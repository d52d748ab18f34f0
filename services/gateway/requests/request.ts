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
/** W3C Trace Context, version 00. Ids consisting of zeros are invalid. */
const TRACEPARENT = /^00-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}$/;
const IDEMPOTENCY_KEY = /^[\x21-\x7e]{1,200}$/;
const ENTITY_TAG = /^"(\d{1,15})"$/;

/** Returns `X-Request-Id` if it is a UUID, otherwise a new one. */
export function requestIdOf(headers: IncomingHttpHeaders): string {
  const given = headers["x-request-id"];
  return typeof given === "string" && REQUEST_ID.test(given)
    ? canonicalIds(given)
    : newId();
}

export function traceparentOf(headers: IncomingHttpHeaders): string | undefined {
  const given = headers.traceparent;
  return typeof given === "string" && TRACEPARENT.test(given) ? given : undefined;
}

/**
 * Restores an ETag that a proxy has changed while compressing the response: nginx and Cloudflare make it weak, Apache
 * adds a suffix (`"3-gzip"`).
 */
export const plainTag = (tag: string): string =>
  tag
    .trim()
    .replace(/^W\//, "")
    .replace(/(?<!-)-+(gzip|br|zstd|deflate)"$/, '"');

/**
 * The version in `If-Match`. undefined without the header and for `*`.
 * @throws InvalidInputError for anything else
 */
export function ifMatchOf(headers: IncomingHttpHeaders): number | undefined {
  const given = headers["if-match"];
  if (given === undefined || given === "*") return undefined;
  const version = ENTITY_TAG.exec(plainTag(given))?.[1];
  if (version !== undefined) return Number(version);
  const message = 'must be a single version in quotes, as in the ETag: "3"';
  throw new InvalidInputError(`If-Match ${message}.`, {
    errors: [{ path: "If-Match", message }],
  });
}

/** @throws InvalidInputError unless the key has 1 to 200 printable characters */
export function idempotencyKeyOf(headers: IncomingHttpHeaders): string | undefined {
  const given = headers["idempotency-key"];
  if (given === undefined) return undefined;
  if (typeof given === "string" && IDEMPOTENCY_KEY.test(given)) return given;
  const message = "must have 1 to 200 printable characters without spaces";
  throw new InvalidInputError(`Idempotency-Key ${message}.`, {
    errors: [{ path: "Idempotency-Key", message }],
  });
}

/**
 * The bearer token, or undefined without the header.
 * @throws UnauthenticatedError for another scheme
 */
export function bearerOf(headers: IncomingHttpHeaders): string | undefined {
  const given = headers.authorization;
  if (given === undefined) return undefined;
  const token = /^Bearer +([A-Za-z0-9._~+/-]+=*)$/i.exec(given)?.[1];
  if (!token)
    throw new UnauthenticatedError(
      "The Authorization header must have the form: Bearer <access token>.",
    );
  return token;
}

/**
 * The client's address, used for rate limits. `X-Forwarded-For` is used only behind our own proxy, and only its last
 * address, because clients can forge the others.
 */
export function clientIpOf(
  remote: string | undefined,
  headers: IncomingHttpHeaders,
  trustProxy: boolean,
): string {
  const chain = trustProxy ? String(headers["x-forwarded-for"] ?? "").split(",") : [];
  const told = chain.at(-1)?.trim();
  return networkOf(plain(told || remote || "")).slice(0, 64);
}

/** Removes the port, which some proxies add (Azure), and converts IPv4 addresses from IPv6 notation. */
const plain = (address: string): string =>
  address
    .replace(/^\[(.*)\](:\d+)?$/, "$1")
    .replace(/^(::ffff:)?([\d.]+)(:\d+)?$/i, "$2");

/**
 * A client normally controls a whole IPv6 network of 2^64 addresses, so these are counted together:
 * `2001:db8:1:2::/64`.
 */
function networkOf(address: string): string {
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
  // Local addresses have no network.
  return network === "0:0:0:0" ? address : `${network}::/64`;
}
