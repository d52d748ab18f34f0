/** The gateway's settings, taken from the validated environment (`services/shared/settings/env.ts`). */
import type { Env } from "#shared/settings/env";

export interface GatewaySettings {
  port: number;
  host: string;
  /** Bytes. */
  bodyLimit: number;
  /** Origins that may call the API from a browser. Empty: CORS is disabled. */
  corsOrigins: readonly string[];
  /** Use the part of `X-Forwarded-For` written by our proxy. */
  trustProxy: boolean;
  /** `Strict-Transport-Security` max-age in seconds. 0: the header is not sent. */
  hstsSeconds: number;
  /** Milliseconds between reporting "not ready" and closing the port during shutdown. */
  noticeMs: number;
  /** Time for running requests after that, in milliseconds: the maximum duration of a request and a short margin. */
  drainMs: number;
  /** Requests per minute. 0: no limit. */
  limits: {
    perIp: number;
    perAccount: number;
    /** Login, registration and similar routes, per address. */
    authPerIp: number;
  };
}

const TO_ANSWER_MS = 500;
/** For receiving a whole request. */
export const RECEIVE_MS = 30_000;
/** A proxy must be the first to close an idle connection, or it sends a request into one that is closing. Google's waits 600 s. */
export const IDLE_MS = 620_000;
/** For an action that takes a file: it is read in a thread (30 s), stored in a transaction (60 s), and may wait its turn. */
export const FILE_REQUEST_MS = 120_000;

export function gatewaySettings(env: Env): GatewaySettings {
  const perIp = env.RATE_LIMIT_PER_MINUTE;
  return {
    port: env.PORT,
    host: env.HOST,
    bodyLimit: env.BODY_LIMIT,
    corsOrigins: env.CORS_ORIGINS,
    trustProxy: env.TRUST_PROXY,
    hstsSeconds: env.HSTS_SECONDS,
    noticeMs: env.DRAIN_NOTICE_MS,
    drainMs: env.REQUEST_TIMEOUT_MS + TO_ANSWER_MS,
    // 0 disables all limits.
    limits: {
      perIp,
      perAccount: perIp,
      authPerIp: perIp === 0 ? 0 : env.RATE_LIMIT_AUTH_PER_MINUTE,
    },
  };
}
