/** Sets the security headers that all responses have, and the CORS headers. */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { GatewaySettings } from "../settings.ts";

/**
 * The content security policy of API responses. They aren't meant to be rendered, so it forbids a browser to load
 * anything.
 */
const API_CSP = "default-src 'none'; frame-ancestors 'none'";
/**
 * The content security policy of HTML pages other than the portal. It allows no other hosts, and no inline scripts or
 * styles.
 */
export const PAGE_CSP =
  "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; font-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

const COMMON_HEADERS: readonly (readonly [string, string])[] = [
  ["X-Content-Type-Options", "nosniff"],
  ["X-Frame-Options", "DENY"],
  ["Referrer-Policy", "no-referrer"],
  ["Cross-Origin-Resource-Policy", "same-origin"],
  ["Content-Security-Policy", API_CSP],
  ["Cache-Control", "no-store"],
];
const CORS_EXPOSED_HEADERS =
  "ETag, Location, Retry-After, X-Request-Id, Idempotency-Replayed, Omitted-Count";
const CORS_ALLOWED_HEADERS =
  "Authorization, Content-Type, If-Match, If-None-Match, Idempotency-Key, Idempotency-Replay, Last-Event-ID, X-Request-Id, traceparent";
const PREFLIGHT_MAX_AGE_S = "600";

type HeaderSettings = Pick<GatewaySettings, "hstsSeconds" | "corsOrigins">;

export function setCommonHeaders(
  req: IncomingMessage,
  res: ServerResponse,
  settings: HeaderSettings,
): void {
  for (const [name, value] of COMMON_HEADERS) res.setHeader(name, value);
  if (settings.hstsSeconds > 0)
    res.setHeader(
      "Strict-Transport-Security",
      `max-age=${settings.hstsSeconds}; includeSubDomains`,
    );
  if (settings.corsOrigins.length > 0) setCors(req, res, settings.corsOrigins);
}

/** Sets the CORS headers that let a browser read the response, if the request's origin is in `origins`. */
function setCors(
  req: IncomingMessage,
  res: ServerResponse,
  origins: readonly string[],
): void {
  res.setHeader("Vary", "Origin");
  const { origin } = req.headers;
  if (!origin || !origins.includes(origin)) return;
  res.setHeader("Access-Control-Allow-Origin", origin);
  res.setHeader("Access-Control-Expose-Headers", CORS_EXPOSED_HEADERS);
  res.setHeader("Cross-Origin-Resource-Policy", "cross-origin");
}

/** Answers OPTIONS with the supported methods, and CORS headers for permitted origins. */
export function answerOptions(
  req: IncomingMessage,
  res: ServerResponse,
  allowedMethods: readonly string[],
  settings: HeaderSettings,
): void {
  const methods = [...allowedMethods, "OPTIONS"].join(", ");
  res.setHeader("Allow", methods);
  const { origin } = req.headers;
  if (origin && settings.corsOrigins.includes(origin)) {
    res.setHeader("Access-Control-Allow-Methods", methods);
    res.setHeader("Access-Control-Allow-Headers", CORS_ALLOWED_HEADERS);
    res.setHeader("Access-Control-Max-Age", PREFLIGHT_MAX_AGE_S);
  }
  res.statusCode = 204;
  res.end();
}
