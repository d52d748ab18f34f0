/** Browsers and devices that receive push messages (W3C Push API), and the permitted push services. */
import { createECDH } from "node:crypto";
import { viewOf } from "#shared/view";
import { PushEndpointError, PushKeysError } from "../errors.ts";
import { SubscriptionSchema } from "../schemas.ts";

export interface SubscriptionDoc {
  _id: string;
  userId: string;
  /**
   * The URL at the browser's push service to which the encrypted messages are posted. It is unique, because a browser
   * belongs to one user at a time.
   */
  endpoint: string;
  keys: { p256dh: string; auth: string };
  createdAt: Date;
  /** When the browser last registered this subscription. */
  registeredAt: Date;
  /** The session that last registered it. The subscription ends if that session logs out or is removed. */
  sessionId?: string;
}

/** The maximum number of push subscriptions per user. If a user adds another, their oldest one is deleted. */
export const MAX_SUBSCRIPTIONS = 10;

/**
 * Returns true if the endpoint uses HTTPS, contains no user name, and has a host that the setting `PUSH_HOSTS` lists,
 * either exactly or as `*.domain`. The check is needed because users choose this URL and the server calls it. Plain
 * HTTP is accepted only for a listed 127.0.0.1, for local tests.
 */
export function isTrusted(endpoint: string, hosts: readonly string[]): boolean {
  if (!URL.canParse(endpoint)) return false;
  const { protocol, hostname, username } = new URL(endpoint);
  const isPermittedHost = hosts.some((host) =>
    host.startsWith("*.") ? hostname.endsWith(host.slice(1)) : hostname === host,
  );
  return (
    isPermittedHost &&
    username === "" &&
    (protocol === "https:" || (protocol === "http:" && hostname === "127.0.0.1"))
  );
}

/**
 * Checks that the endpoint belongs to a permitted push service.
 * @throws PushEndpointError if it does not
 */
export function checkEndpoint(endpoint: string, hosts: readonly string[]): void {
  if (!isTrusted(endpoint, hosts)) throw new PushEndpointError();
}

/**
 * Checks that `p256dh` is a point on the curve P-256 and that `auth` has 16 bytes, as RFC 8291 requires.
 * @throws PushKeysError if a key is invalid
 */
export function checkKeys({ p256dh, auth }: SubscriptionDoc["keys"]): void {
  if (Buffer.from(auth, "base64url").length !== 16) throw new PushKeysError("auth");
  try {
    const ecdh = createECDH("prime256v1");
    ecdh.generateKeys();
    const point = Buffer.from(p256dh, "base64url");
    if (point.length !== 65) throw new PushKeysError("p256dh");
    ecdh.computeSecret(point);
  } catch {
    throw new PushKeysError("p256dh");
  }
}

export const viewSubscription = viewOf(SubscriptionSchema);
