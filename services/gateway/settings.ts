/** The gateway's settings, taken from the validated environment (`services/shared/settings/env.ts`). */
import type { Env } from "#shared/settings/env";

export interface GatewaySettings {
  port: number;
  host: string;
  /** The maximum size of a JSON body, in bytes. */
  bodyLimit: number;
  /** The origins that may call the API from a browser. If the list is empty, CORS is disabled. */
  corsOrigins: readonly string[];
  /** If true, the client's IP address is the last one in `X-Forwarded-For`, which our own proxy has added. */
  trustProxy: boolean;
  /** The `max-age` of the `Strict-Transport-Security` header. With 0, the header is not sent. */
  hstsSeconds: number;
  /**
   * During a shutdown, the time between reporting "not ready" and closing the port. It lets load balancers switch away.
   */
  noticeMs: number;
  /** How long a shutdown then waits for running requests. It is the request timeout plus a short margin. */
  drainMs: number;
  /** After this time, a running write counts as a sign of overload. It is 4 % of the request timeout. */
  slowWriteMs: number;
  /** The rate limits, in requests per minute. 0 means no limit. */
  limits: {
    perIp: number;
    perAccount: number;
    /** The stricter limit per IP address for login, registration and similar routes. */
    authPerIp: number;
  };
}

const RESPONSE_MARGIN_MS = 500;
/** The time that a client has to send its whole request. */
export const RECEIVE_TIMEOUT_MS = 30_000;
/**
 * How long an idle connection stays open. It must exceed the timeout of the proxy in front, which is 600 s for Google's
 * load balancer. Otherwise the proxy may send a request on a connection that the gateway is just closing.
 */
export const KEEP_ALIVE_TIMEOUT_MS = 620_000;
/**
 * The timeout of an action that receives a file. It allows 30 s for reading the file in a worker thread, 60 s for the
 * transaction that stores it, and some time for waiting behind other files.
 */
export const FILE_REQUEST_TIMEOUT_MS = 120_000;

export function readGatewaySettings(env: Env): GatewaySettings {
  const perIp = env.RATE_LIMIT_PER_MINUTE;
  return {
    port: env.PORT,
    host: env.HOST,
    bodyLimit: env.BODY_LIMIT,
    corsOrigins: env.CORS_ORIGINS,
    trustProxy: env.TRUST_PROXY,
    hstsSeconds: env.HSTS_SECONDS,
    noticeMs: env.DRAIN_NOTICE_MS,
    drainMs: env.REQUEST_TIMEOUT_MS + RESPONSE_MARGIN_MS,
    slowWriteMs: env.REQUEST_TIMEOUT_MS / 25,
    // If `RATE_LIMIT_PER_MINUTE` is 0, the limit for logins is disabled too.
    limits: {
      perIp,
      perAccount: perIp,
      authPerIp: perIp === 0 ? 0 : env.RATE_LIMIT_AUTH_PER_MINUTE,
    },
  };
}
