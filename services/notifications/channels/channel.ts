/**
 * The interface that the senders of e-mail, SMS and push messages implement. Each channel has one sender for its real
 * provider, and a built-in sender that only stores the messages.
 */
import type { Urgency } from "../topics.ts";
import type { ExternalChannel } from "./schemas.ts";

export interface Address {
  /** E-mail address, phone number (E.164) or push endpoint. */
  to: string;
  /** The browser's keys, with which push messages are encrypted. Other channels have no keys. */
  keys?: { p256dh: string; auth: string };
}

/** The branding of a building's e-mails. */
export interface BuildingBrand {
  name: string;
  /** The name in the From header. If it is null, the platform's default name is used. */
  senderName: string | null;
  /** The building's logo as a PNG image, or null if it has none. */
  logo: Buffer | null;
}
/** The content id with which an e-mail's HTML refers to the attached logo (RFC 2392). */
export const LOGO_ID = "logo";

export interface Message {
  /**
   * The notification's id, or another id for an e-mail such as a digest or an invitation. It stays the same when the
   * message is retried, so it can serve as an idempotency key.
   */
  notificationId: string;
  userId: string;
  address: Address;
  subject: string;
  text: string;
  /** The HTML version of `text`. Only e-mails have one. */
  html?: string;
  /** The name and logo of the building in whose name an e-mail is sent. It is null for all other messages. */
  house: BuildingBrand | null;
  urgency: Urgency;
  /**
   * A POST to this URL unsubscribes from this kind of e-mail (RFC 8058). It is null if the recipient can't unsubscribe.
   */
  unsubscribeUrl: string | null;
  /** Extra data for a push message, which tell the portal what to open when the user taps the message. */
  data: {
    template: string;
    subject: { type: string; id: string } | null;
    link?: string | null;
  };
  /**
   * The id of another user whom the text names or quotes. If the message is stored instead of sent, this id is stored
   * too, so that the message can be deleted when that user deletes their account. It is a list if the text may quote several users.
   */
  namedId: string | string[] | null;
  /** True if this is a retry. An earlier attempt may have succeeded although its response was lost. */
  repeated: boolean;
  /**
   * The earliest time at which this message can have been sent. On a retry, the SMS sender asks its provider whether it
   * has received the same message since then.
   */
  since: Date;
}

/** The id that a provider, such as Twilio, gives to a message that it has queued. */
export type ProviderMessageId = string;

export type DeliveryProgress =
  /**
   * `waiting`: the provider has not sent the message yet. `forwarded`: the mobile carrier has the message, and may
   * never confirm its delivery.
   */
  | { status: "waiting" | "forwarded" | "delivered" }
  /**
   * `error` is one of the errors that a sender's `send` throws. `isBilled` is true if the provider charges for the
   * message although it failed.
   */
  | { status: "failed"; error: Error; to: string; isBilled?: boolean };

export interface Sender {
  readonly channel: ExternalChannel;
  /** The provider's limit in messages per second. It is 0 if there is no limit, and null if no provider is configured. */
  readonly perSecond: number | null;
  /**
   * Sends one message. If it throws an error other than those below, the caller tries again later.
   * @returns the provider's id if the provider has only queued the message. Pass that id to `fetchProgress` later.
   * @throws RefusedError or AddressDeadError if the message has failed permanently
   * @throws ThrottledError if the provider asks us to slow down
   */
  send(message: Message): Promise<ProviderMessageId> | Promise<void>;
  /**
   * Asks the provider for the status of a message that it has queued.
   * @throws if the request to the provider fails. The message itself may still be delivered.
   */
  fetchProgress?(providerMessageId: ProviderMessageId): Promise<DeliveryProgress>;
  close?(): void;
}

const MAX_RETRY_AFTER_MS = 3_600_000;

/**
 * Converts `Retry-After` (seconds or a date) to milliseconds, limited to between 1 second and 1 hour. Returns
 * `fallback` if the header is unusable.
 */
export function parseRetryAfter(
  header: string | null,
  now: Date,
  fallback = 30_000,
): number {
  if (header === null || header.trim() === "") return fallback;
  const seconds = Number(header);
  const ms = Number.isFinite(seconds)
    ? seconds * 1000
    : Date.parse(header) - now.getTime();
  return Number.isFinite(ms)
    ? Math.min(MAX_RETRY_AFTER_MS, Math.max(1_000, ms))
    : fallback;
}
