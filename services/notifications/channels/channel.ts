/**
 * The interface of external channels. Each has an adapter for its provider, and a built-in one that stores messages
 * instead.
 */
import type { Urgency } from "../topics.ts";
import type { OutsideChannel } from "./schemas.ts";

export interface Address {
  /** E-mail address, phone number (E.164) or push endpoint. */
  to: string;
  /** For push subscriptions. */
  keys?: { p256dh: string; auth: string };
}

/** The branding of a building's e-mails. */
export interface House {
  name: string;
  /** null: the platform's name. */
  senderName: string | null;
  /** PNG. */
  logo: Buffer | null;
}
/** Content id of the logo in the HTML part (RFC 2392). */
export const LOGO_ID = "logo";

export interface Message {
  /** The same for every attempt, for use as idempotency key. */
  notificationId: string;
  userId: string;
  address: Address;
  subject: string;
  text: string;
  /** Only for e-mails. */
  html?: string;
  /** Only for e-mails: the building in whose name it is sent. */
  house: House | null;
  urgency: Urgency;
  /** A POST to this URL unsubscribes from this kind of e-mail (RFC 8058). null: not possible. */
  unsubscribeUrl: string | null;
  /** For the app that opens a push message. */
  data: {
    template: string;
    subject: { type: string; id: string } | null;
    link?: string | null;
  };
  /** Another person named in the text. */
  namedId: string | null;
  /** An earlier attempt may have succeeded although its response was lost. */
  repeated: boolean;
  /** Earliest possible time of the first attempt. */
  since: Date;
}

/** The provider's id of a message. */
export type Receipt = string;

export type Progress =
  /** `forwarded`: the carrier has it, and may never report more. */
  | { status: "waiting" | "forwarded" | "delivered" }
  /** `error` means the same as one that `send` throws. `isBilled`: the provider charges for the message all the same. */
  | { status: "failed"; error: Error; to: string; isBilled?: boolean };

export interface Sender {
  readonly channel: OutsideChannel;
  /** The provider's limit in messages per second. 0: no limit. null: there is no provider. */
  readonly perSecond: number | null;
  /**
   * @returns a receipt if the provider has only queued the message; `progressOf` then tells what becomes of it
   * @throws RefusedError, AddressDeadError (final), ThrottledError; after any other error the message is sent again
   */
  send(message: Message): Promise<Receipt> | Promise<void>;
  /** @throws if the provider can't be asked, which says nothing about the message */
  progressOf?(receipt: Receipt): Promise<Progress>;
  close?(): void;
}

const MAX_WAIT_MS = 3_600_000;

/** Converts `Retry-After` (seconds or a date) to milliseconds. Returns `fallback` if it is unusable. */
export function retryAfterMs(
  header: string | null,
  now: Date,
  fallback = 30_000,
): number {
  if (header === null || header.trim() === "") return fallback;
  const seconds = Number(header);
  const ms = Number.isFinite(seconds)
    ? seconds * 1000
    : Date.parse(header) - now.getTime();
  return Number.isFinite(ms) ? Math.min(MAX_WAIT_MS, Math.max(1_000, ms)) : fallback;
}
