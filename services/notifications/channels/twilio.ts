/**
 * Sends text messages through Twilio's REST API. It uses `fetch`, because Twilio's npm package would add 20 MB.
 * https://www.twilio.com/docs/messaging/api/message-resource
 */

import type { Clock } from "#backbone/basics";
import { fetchFromProvider } from "#shared/flow/fetch-from-provider";
import {
  AddressDeadError,
  ChannelUnavailableError,
  RefusedError,
  ThrottledError,
} from "../errors.ts";
import {
  type DeliveryProgress,
  type Message,
  type ProviderMessageId,
  parseRetryAfter,
  type Sender,
} from "./channel.ts";

const TIMEOUT_MS = 10_000;

export interface TwilioSettings {
  /** The base URL of the API, normally https://api.twilio.com. */
  url: string;
  accountSid: string;
  authToken: string;
  /** A phone number (E.164), a sender's name, or the SID of a messaging service (MG...). */
  from: string;
  perSecond: number;
  clock: Clock;
}

/**
 * Twilio's error codes for a number that can't receive our messages: it is invalid, unreachable, a short code, our own
 * number or a landline, or its owner has replied STOP.
 */
const DEAD_NUMBER_CODES = new Set([
  21211, 21214, 21217, 21265, 21266, 21610, 21614, 21635,
]);
/**
 * Twilio's error codes with which one message fails permanently, while the number stays in use. Unknown codes
 * (https://www.twilio.com/docs/api/errors) count as an outage, so the message is retried while an operator fixes the
 * settings or the account.
 */
const REJECTED_MESSAGE_CODES = new Set([
  // The phone is switched off, blocks messages, is unknown or a landline, or its carrier filters the message.
  ...[30003, 30004, 30005, 30006, 30007],
  // The text is too long.
  ...[21617, 30019],
]);
/**
 * Matches the id of a Twilio messaging service. Checking the prefix is not enough, because a sender's name can begin
 * with MG too.
 */
const SERVICE_SID_PATTERN = /^MG[0-9a-f]{32}$/;
const FAILED_STATUSES = ["failed", "undelivered", "canceled"];

export function twilioSender(settings: TwilioSettings): Sender {
  const { url, accountSid, authToken, from, perSecond, clock } = settings;
  const messagesUrl = `${url}/2010-04-01/Accounts/${accountSid}/Messages`;
  const authorization = `Basic ${Buffer.from(`${accountSid}:${authToken}`).toString("base64")}`;
  const callTwilio = async (target: string, init: RequestInit): Promise<Response> => {
    try {
      return await fetchFromProvider(target, {
        ...init,
        headers: { authorization, accept: "application/json" },
        redirect: "error",
        signal: AbortSignal.timeout(TIMEOUT_MS),
      });
    } catch (cause) {
      throw new ChannelUnavailableError("Twilio does not respond.", { cause });
    }
  };

  /**
   * Searches Twilio for a copy of the message that an earlier attempt has sent, and returns its id. This prevents
   * duplicates, because Twilio does not support idempotency keys.
   */
  async function findEarlierCopy({
    address,
    text,
    since,
  }: Message): Promise<ProviderMessageId | undefined> {
    // The query does not filter by `DateSent`, because a message that is still queued has no such date.
    const query = new URLSearchParams({ To: address.to, PageSize: "100" });
    const response = await callTwilio(`${messagesUrl}.json?${query}`, { method: "GET" });
    if (!response.ok) throw await classifyResponse(response, clock());
    const { messages: recentMessages = [] } = (await response.json()) as {
      messages?: TwilioMessage[];
    };
    // Rounded down, because Twilio's times have a precision of one second.
    const earliestMs = Math.floor(since.getTime() / 1000) * 1000;
    return recentMessages.find(
      ({ body, status, date_created }) =>
        body === text &&
        !FAILED_STATUSES.includes(status) &&
        Date.parse(date_created) >= earliestMs,
    )?.sid;
  }

  return {
    channel: "sms",
    perSecond,
    async send(message): Promise<ProviderMessageId> {
      const earlierSid = message.repeated ? await findEarlierCopy(message) : undefined;
      if (earlierSid !== undefined) return earlierSid;
      const sender = SERVICE_SID_PATTERN.test(from)
        ? { MessagingServiceSid: from }
        : { From: from };
      const body = new URLSearchParams({
        To: message.address.to,
        ...sender,
        Body: message.text,
      });
      const response = await callTwilio(`${messagesUrl}.json`, { method: "POST", body });
      if (!response.ok) throw await classifyResponse(response, clock());
      return ((await response.json()) as TwilioMessage).sid;
    },
    async fetchProgress(sid) {
      const response = await callTwilio(
        `${messagesUrl}/${encodeURIComponent(sid)}.json`,
        {
          method: "GET",
        },
      );
      if (!response.ok) throw await classifyResponse(response, clock());
      return toProgress((await response.json()) as TwilioMessage);
    },
  };
}

interface TwilioMessage {
  sid: string;
  to: string;
  status: string;
  error_code: number | null;
  body: string;
  /** A date in the format of RFC 2822, such as `Thu, 24 Aug 2023 05:01:45 +0000`. */
  date_created: string;
}

function toProgress({ status, to, error_code: code }: TwilioMessage): DeliveryProgress {
  // Somebody has cancelled the message at Twilio on purpose, so it is not retried.
  if (status === "canceled")
    return { status: "failed", to, error: new RefusedError("Twilio canceled") };
  if (FAILED_STATUSES.includes(status))
    return {
      status: "failed",
      to,
      error: classifyErrorCode(code ?? 0, `Twilio ${status} ${code}`),
      // "undelivered" means that Twilio has passed the message to the mobile carrier, and so charges for it (Twilio's
      // support article 223181728).
      isBilled: status === "undelivered",
    };
  if (status === "delivered" || status === "read") return { status: "delivered" };
  return { status: status === "sent" ? "forwarded" : "waiting" };
}

function classifyErrorCode(code: number, message: string): Error {
  if (DEAD_NUMBER_CODES.has(code)) return new AddressDeadError(message);
  return REJECTED_MESSAGE_CODES.has(code)
    ? new RefusedError(message)
    : new ChannelUnavailableError(message);
}

async function classifyResponse(response: Response, now: Date): Promise<Error> {
  const { status, headers } = response;
  const { code } = (await response.json().catch(() => ({}))) as { code?: number };
  const message = `Twilio ${status}${code === undefined ? "" : ` ${code}`}`;
  if (status === 429)
    return new ThrottledError(parseRetryAfter(headers.get("retry-after"), now));
  return classifyErrorCode(code ?? 0, message);
}
