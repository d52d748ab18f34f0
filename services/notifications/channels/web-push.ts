/** Sends push messages to browsers (RFC 8030). The package `web-push` encrypts (RFC 8291) and signs (RFC 8292) them. */

import { createHash } from "node:crypto";
import { type Clock, excerpt } from "#backbone/basics";
import { fetchFromProvider } from "#shared/flow/fetch-from-provider";
import { requirePackage } from "#shared/flow/lazy";
import {
  AddressDeadError,
  ChannelUnavailableError,
  RefusedError,
  ThrottledError,
} from "../errors.ts";
import { isTrusted } from "../preferences/push-subscription.ts";
import { type Message, parseRetryAfter, type Sender } from "./channel.ts";

const TIMEOUT_MS = 10_000;
/** How long a push service keeps a message for a device that is offline. An older message would not be useful. */
const TTL_S = 24 * 3600;
const PUSH_URGENCY = { critical: "high", normal: "normal", low: "low" } as const;

export interface WebPushSettings {
  publicKey: string;
  privateKey: string;
  /** A mailto: or https: URL through which the operators of a push service can contact us. */
  subject: string;
  /** The hosts of the push services to which messages may be sent. */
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
      // The endpoint is checked again here, because the permitted hosts may have changed since the subscription was
      // stored.
      if (!keys || !isTrusted(endpoint, hosts))
        throw new RefusedError(
          "The endpoint does not belong to a permitted push service.",
        );
      const webPush = requirePackage<typeof import("web-push")>("web-push");
      const request = webPush.generateRequestDetails(
        { endpoint, keys },
        buildPayload(message),
        {
          vapidDetails,
          TTL: TTL_S,
          urgency: PUSH_URGENCY[message.urgency],
          topic: computeTopic(message),
          contentEncoding: "aes128gcm",
        },
      );
      const { "Content-Length": _, ...headers } = request.headers;
      const response = await fetchFromProvider(endpoint, {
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
      if (!response.ok) throw classifyResponse(response, clock());
    },
  };
}

/** Returns the JSON that the portal's service worker receives and shows as a notification. */
const buildPayload = ({ notificationId, subject, text, data }: Message): string =>
  JSON.stringify({
    id: notificationId,
    title: excerpt(subject, 200),
    body: text,
    ...data,
  });

/**
 * Returns the value of the `Topic` header, which is the same in every attempt. A push service replaces a waiting
 * message that has the same topic, so a retry causes no duplicate on a device that is still offline.
 */
const computeTopic = ({ notificationId }: Message): string =>
  createHash("sha256").update(notificationId).digest("base64url").slice(0, 32);

function classifyResponse({ status, headers }: Response, now: Date): Error {
  if (status === 404 || status === 410) return new AddressDeadError(`Push ${status}`);
  if (status === 429)
    return new ThrottledError(parseRetryAfter(headers.get("retry-after"), now));
  // The status 413 means that the message is too large, so a retry would not help.
  return new (status === 413 ? RefusedError : ChannelUnavailableError)(`Push ${status}`);
}
