/** Browsers and devices that receive push messages (W3C Push API), and the permitted push services. */
import { createECDH } from "node:crypto";
import { viewOf } from "#shared/view";
import { PushEndpointError, PushKeysError } from "../errors.ts";
import { SubscriptionSchema } from "../schemas.ts";

export interface SubscriptionDoc {
  _id: string;
  userId: string;
  /** URL at the push service, which can't read our messages. Unique, because a browser has one owner. */
  endpoint: string;
  keys: { p256dh: string; auth: string };
  createdAt: Date;
}

/** If there are more, the oldest one is deleted. */
export const MAX_SUBSCRIPTIONS = 10;

/**
 * Users choose the URL that the server calls, so only push services permitted by the operator are accepted
 * (`PUSH_HOSTS`: a host, or `*.` and a domain), with TLS. Plain connections are allowed only on this machine, for
 * trials.
 */
export function isTrusted(endpoint: string, hosts: readonly string[]): boolean {
  if (!URL.canParse(endpoint)) return false;
  const { protocol, hostname, username } = new URL(endpoint);
  const known = hosts.some((host) =>
    host.startsWith("*.") ? hostname.endsWith(host.slice(1)) : hostname === host,
  );
  return (
    known &&
    username === "" &&
    (protocol === "https:" || (protocol === "http:" && hostname === "127.0.0.1"))
  );
}

/** @throws PushEndpointError */
export function checkEndpoint(endpoint: string, hosts: readonly string[]): void {
  if (!isTrusted(endpoint, hosts)) throw new PushEndpointError();
}

/** @throws PushKeysError unless p256dh is a point on P-256 and auth has 16 bytes (RFC 8291) */
export function checkKeys({ p256dh, auth }: SubscriptionDoc["keys"]): void {
  if (Buffer.from(auth, "base64url").length !== 16) throw new PushKeysError("auth");
  try {
    const probe = createECDH("prime256v1");
    probe.generateKeys();
    const point = Buffer.from(p256dh, "base64url");
    if (point.length !== 65) throw new PushKeysError("p256dh");
    probe.computeSecret(point);
  } catch {
    throw new PushKeysError("p256dh");
  }
}

export const viewSubscription = viewOf(SubscriptionSchema);
