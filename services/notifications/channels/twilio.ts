/**
 * Sends text messages with Twilio's REST API. Their npm package would add 20 MB for a single request.
 * https://www.twilio.com/docs/messaging/api/message-resource
 */
import type { Clock } from "#backbone/basics";
import {
  AddressDeadError,
  ChannelUnavailableError,
  RefusedError,
  ThrottledError,
} from "../errors.ts";
import {
  type Message,
  type Progress,
  type Receipt,
  retryAfterMs,
  type Sender,
} from "./channel.ts";

const TIMEOUT_MS = 10_000;

export interface TwilioSettings {
  /** https://api.twilio.com */
  url: string;
  accountSid: string;
  authToken: string;
  /** A phone number (E.164), a sender's name, or the SID of a messaging service (MG...). */
  from: string;
  perSecond: number;
  clock: Clock;
}

/** Invalid, unreachable, a short code, our own, a landline, or the owner has replied STOP. */
const DEAD = new Set([21211, 21214, 21217, 21265, 21266, 21610, 21614, 21635]);
/**
 * Final for this message. After any other code of https://www.twilio.com/docs/api/errors, it waits until an operator has
 * corrected the settings or the account.
 */
const REFUSED = new Set([
  // The phone is switched off, blocks messages, is unknown or a landline, or its carrier filters the message.
  ...[30003, 30004, 30005, 30006, 30007],
  // The text is too long.
  ...[21617, 30019],
]);
/** A sender's name can begin with MG too. */
const SERVICE_SID = /^MG[0-9a-f]{32}$/;
const FAILED = ["failed", "undelivered", "canceled"];

export function twilioSender(settings: TwilioSettings): Sender {
  const { url, accountSid, authToken, from, perSecond, clock } = settings;
  const messages = `${url}/2010-04-01/Accounts/${accountSid}/Messages`;
  const authorization = `Basic ${Buffer.from(`${accountSid}:${authToken}`).toString("base64")}`;
  const ask = async (target: string, init: RequestInit): Promise<Response> => {
    try {
      return await fetch(target, {
        ...init,
        headers: { authorization, accept: "application/json" },
        redirect: "error",
        signal: AbortSignal.timeout(TIMEOUT_MS),
      });
    } catch (cause) {
      throw new ChannelUnavailableError("Twilio does not respond.", { cause });
    }
  };

  /** Twilio does not support idempotency keys, so before a repeated attempt we search for the message there. */
  async function earlierOf({
    address,
    text,
    since,
  }: Message): Promise<Receipt | undefined> {
    // Not by `DateSent`, which a message lacks while it is queued.
    const query = new URLSearchParams({ To: address.to, PageSize: "100" });
    const response = await ask(`${messages}.json?${query}`, { method: "GET" });
    if (!response.ok) throw await verdictOf(response, clock());
    const { messages: found = [] } = (await response.json()) as {
      messages?: TwilioMessage[];
    };
    // Twilio's times have a precision of one second.
    const from = Math.floor(since.getTime() / 1000) * 1000;
    return found.find(
      ({ body, status, date_created }) =>
        body === text && !FAILED.includes(status) && Date.parse(date_created) >= from,
    )?.sid;
  }

  return {
    channel: "sms",
    perSecond,
    async send(message): Promise<Receipt> {
      const earlier = message.repeated ? await earlierOf(message) : undefined;
      if (earlier !== undefined) return earlier;
      const sender = SERVICE_SID.test(from)
        ? { MessagingServiceSid: from }
        : { From: from };
      const body = new URLSearchParams({
        To: message.address.to,
        ...sender,
        Body: message.text,
      });
      const response = await ask(`${messages}.json`, { method: "POST", body });
      if (!response.ok) throw await verdictOf(response, clock());
      return ((await response.json()) as TwilioMessage).sid;
    },
    async progressOf(sid) {
      const response = await ask(`${messages}/${encodeURIComponent(sid)}.json`, {
        method: "GET",
      });
      if (!response.ok) throw await verdictOf(response, clock());
      return progressIn((await response.json()) as TwilioMessage);
    },
  };
}

interface TwilioMessage {
  sid: string;
  to: string;
  status: string;
  error_code: number | null;
  body: string;
  /** RFC 2822. */
  date_created: string;
}

function progressIn({ status, to, error_code: code }: TwilioMessage): Progress {
  // Somebody has stopped it on purpose.
  if (status === "canceled")
    return { status: "failed", to, error: new RefusedError("Twilio canceled") };
  if (FAILED.includes(status))
    return {
      status: "failed",
      to,
      error: errorOf(code ?? 0, `Twilio ${status} ${code}`),
      // Twilio charges once it has passed a message to the carrier (its support article 223181728).
      isBilled: status === "undelivered",
    };
  if (status === "delivered" || status === "read") return { status: "delivered" };
  return { status: status === "sent" ? "forwarded" : "waiting" };
}

function errorOf(code: number, told: string): Error {
  if (DEAD.has(code)) return new AddressDeadError(told);
  return REFUSED.has(code) ? new RefusedError(told) : new ChannelUnavailableError(told);
}

async function verdictOf(response: Response, now: Date): Promise<Error> {
  const { status, headers } = response;
  const { code } = (await response.json().catch(() => ({}))) as { code?: number };
  const told = `Twilio ${status}${code === undefined ? "" : ` ${code}`}`;
  if (status === 429)
    return new ThrottledError(retryAfterMs(headers.get("retry-after"), now));
  return errorOf(code ?? 0, told);
}
