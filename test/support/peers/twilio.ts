/**
 * A mock of Twilio's messages API, following https://www.twilio.com/docs/messaging/api/message-resource and
 * /docs/api/errors. Tests can plan failures for each phone number.
 */
import { randomBytes } from "node:crypto";
import { HttpPeer, type ReceivedRequest, type Reply } from "./http.ts";

export const ACCOUNT = {
  sid: `AC${"0123456789abcdef".repeat(2)}`,
  token: "the token of the account",
  from: "+15005550006",
};

export interface Sms {
  sid: string;
  to: string;
  from: string | null;
  messaging_service_sid: string | null;
  body: string;
  date_created: string;
  status: string;
  error_code: number | null;
}

/** What happens to the next message to a number. */
export type SmsOutcome =
  | "invalid"
  | "stopped"
  | "landline"
  | "foreign landline"
  | "region"
  | "sender"
  | "busy"
  | "down"
  | "cut"
  /** The message is accepted, and later has this status. Messages without a planned outcome are delivered. */
  | { status: string; error_code?: number };

const error = (
  status: number,
  code: number,
  message: string,
  headers: Record<string, string> = {},
): Reply => ({
  status,
  headers: { "content-type": "application/json", ...headers },
  body: JSON.stringify({
    code,
    message,
    more_info: `https://www.twilio.com/docs/errors/${code}`,
    status,
  }),
});

const json = (status: number, body: object): Reply => ({
  status,
  headers: { "content-type": "application/json" },
  body: JSON.stringify(body),
});

export class TwilioPeer {
  /** The messages that the mock has accepted. */
  readonly taken: Sms[] = [];
  /** The number of send requests, including failed ones. */
  posts = 0;
  lists = 0;
  readonly fates = new Map<string, SmsOutcome[]>();
  #peer: HttpPeer | undefined;

  static async start(): Promise<TwilioPeer> {
    const peer = new TwilioPeer();
    peer.#peer = await HttpPeer.start((received) => peer.#answer(received));
    return peer;
  }

  get url(): string {
    return this.#peer?.url ?? "";
  }

  /** Plans the outcomes of the next messages to a number, in order. */
  plan(to: string, ...fates: SmsOutcome[]): void {
    this.fates.set(to, fates);
  }

  close = (): Promise<void> => this.#peer?.close() ?? Promise.resolve();

  #answer({ method, path, headers, body }: ReceivedRequest): Reply {
    const expectedAuthorization = `Basic ${Buffer.from(`${ACCOUNT.sid}:${ACCOUNT.token}`).toString("base64")}`;
    if (headers.authorization !== expectedAuthorization)
      return error(401, 20003, "Authenticate");
    const url = new URL(path, "http://twilio");
    const messages = `/2010-04-01/Accounts/${ACCOUNT.sid}/Messages`;
    const requestedSms = this.taken.find(
      ({ sid }) => url.pathname === `${messages}/${sid}.json`,
    );
    if (requestedSms) return json(200, requestedSms);
    if (url.pathname !== `${messages}.json`)
      return error(404, 20404, `The requested resource ${url.pathname} was not found`);
    if (method === "GET") return this.#list(url.searchParams);
    return this.#create(new URLSearchParams(body.toString()));
  }

  #list(query: URLSearchParams): Reply {
    this.lists++;
    const messages = this.taken.filter(({ to }) => to === query.get("To"));
    return json(200, { messages, page: 0 });
  }

  #create(fields: URLSearchParams): Reply {
    this.posts++;
    const to = fields.get("To") ?? "";
    const text = fields.get("Body") ?? "";
    if (text === "") return error(400, 21602, "Message body is required.");
    if (!fields.has("From") && !fields.has("MessagingServiceSid"))
      return error(400, 21603, "A 'From' phone number is required.");
    const outcome = this.fates.get(to)?.shift();
    if (outcome === "invalid")
      return error(400, 21211, `The 'To' number ${to} is not a valid phone number.`);
    if (outcome === "stopped")
      return error(400, 21610, "Attempt to send to unsubscribed recipient");
    if (outcome === "landline")
      return error(400, 21614, "'To' number is not a valid mobile number");
    if (outcome === "foreign landline")
      return error(400, 21635, "'To' number cannot be a landline");
    if (outcome === "region")
      return error(
        400,
        21408,
        "Permission to send an SMS has not been enabled for the region",
      );
    if (outcome === "sender")
      return error(
        400,
        21606,
        "The From phone number is not a valid, SMS-capable number",
      );
    if (outcome === "busy")
      return error(429, 20429, "Too Many Requests", { "retry-after": "1" });
    if (outcome === "down") return error(503, 20503, "Service Unavailable");
    const sms: Sms = {
      sid: `SM${randomBytes(16).toString("hex")}`,
      to,
      from: fields.get("From"),
      messaging_service_sid: fields.get("MessagingServiceSid"),
      body: text,
      date_created: new Date().toUTCString().replace("GMT", "+0000"),
      status: "delivered",
      error_code: null,
      ...(typeof outcome === "object" && outcome),
    };
    this.taken.push(sms);
    if (outcome === "cut") return { status: 0, cut: true };
    return json(201, { ...sms, status: "queued", error_code: null });
  }
}
