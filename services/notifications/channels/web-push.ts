/** Sends push messages to browsers: RFC 8030, encrypted (RFC 8291) and signed (RFC 8292) with `web-push`. */
import { createHash } from "node:crypto";
import { type Clock, excerpt } from "#backbone/basics";
import { requirePackage } from "#shared/flow/lazy";
import {
  AddressDeadError,
  ChannelUnavailableError,
  RefusedError,
  ThrottledError,
} from "../errors.ts";
import { isTrusted } from "../preferences/push-subscription.ts";
import { type Message, retryAfterMs, type Sender } from "./channel.ts";

const TIMEOUT_MS = 10_000;
/** Older messages are no longer useful. */
const TTL_S = 24 * 3600;
const URGENCY = { critical: "high", normal: "normal", low: "low" } as const;

export interface WebPushSettings {
  publicKey: string;
  privateKey: string;
  /** mailto: or https:, for the operators of the push service. */
  subject: string;
  /** Permitted push services. */
  hosts: readonly string[];
  perSecond: number;
  clock: Clock;
}

export function webPushSender({
  publicKey,
  privateKey,
  subject,
  hosts,
  perSecond,
  clock,
}: WebPushSettings): Sender {
  const vapidDetails = { subject, publicKey, privateKey };
  return {
    channel: "push",
    perSecond,
    async send(message) {
      const { to: endpoint, keys } = message.address;
      // The list may have changed since the subscription was stored.
      if (!keys || !isTrusted(endpoint, hosts))
        throw new RefusedError(
          "The endpoint does not belong to a permitted push service.",
        );
      const webPush = requirePackage<typeof import("web-push")>("web-push");
      const request = webPush.generateRequestDetails(
        { endpoint, keys },
        payloadOf(message),
        {
          vapidDetails,
          TTL: TTL_S,
          urgency: URGENCY[message.urgency],
          topic: topicOf(message),
          contentEncoding: "aes128gcm",
        },
      );
      const { "Content-Length": _, ...headers } = request.headers;
      const response = await fetch(endpoint, {
        method: "POST",
        headers: Object.fromEntries(
          Object.entries(headers).map(([name, value]) => [name, String(value)]),
        ),
        body: request.body as unknown as Uint8Array<ArrayBuffer>,
        redirect: "error",
        signal: AbortSignal.timeout(TIMEOUT_MS),
      }).catch((cause: unknown) => {
        throw new ChannelUnavailableError("The push service does not respond.", {
          cause,
        });
      });
      await response.body?.cancel();
      if (!response.ok) throw verdictOf(response, clock());
    },
  };
}

/** The content for the service worker. */
const payloadOf = ({ notificationId, subject, text, data }: Message): string =>
  JSON.stringify({
    id: notificationId,
    title: excerpt(subject, 200),
    body: text,
    ...data,
  });

/** A repeated message with the same topic replaces the first one, so nobody sees it twice. */
const topicOf = ({ notificationId }: Message): string =>
  createHash("sha256").update(notificationId).digest("base64url").slice(0, 32);

function verdictOf({ status, headers }: Response, now: Date): Error {
  if (status === 404 || status === 410) return new AddressDeadError(`Push ${status}`);
  if (status === 429)
    return new ThrottledError(retryAfterMs(headers.get("retry-after"), now));
  // 413: the message is too large.
  return new (status === 413 ? RefusedError : ChannelUnavailableError)(`Push ${status}`);
}
