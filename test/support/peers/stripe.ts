/**
 * This peer implements the part of https://docs.stripe.com/api that billing uses. Unlike stripe-mock it keeps state.
 * Payers act by `pay`, `decline` and `dispute`. Tests send the webhooks, which are signed as Stripe signs them.
 */
import { randomUUID } from "node:crypto";
import Stripe from "stripe";
import { HttpPeer, type Received, type Reply } from "./http.ts";

export const KEY = "sk_test_of_the_tests";

interface Intent {
  id: string;
  object: "payment_intent";
  amount: number;
  currency: string;
  status: string;
  client_secret: string;
  metadata: Record<string, string>;
  last_payment_error: { message: string } | null;
  latest_charge: object | null;
}
interface Refund {
  id: string;
  object: "refund";
  amount: number;
  status: string;
  payment_intent: string;
  metadata: Record<string, string>;
}

const json = (status: number, value: object): Reply => ({
  status,
  headers: { "content-type": "application/json", "request-id": "req_1" },
  body: JSON.stringify(value),
});
const refused = (status: number, message: string, code?: string): Reply =>
  json(status, {
    error: { type: status >= 500 ? "api_error" : "invalid_request_error", message, code },
  });

/** `metadata[paymentId]=1` -> { metadata: { paymentId: "1" } } */
function fieldsOf(form: URLSearchParams): {
  plain: Record<string, string>;
  metadata: Record<string, string>;
} {
  const [plain, metadata]: Record<string, string>[] = [{}, {}];
  for (const [name, value] of form) {
    const inner = /^metadata\[(\w+)\]$/.exec(name)?.[1];
    if (inner && metadata) metadata[inner] = value;
    else if (plain) plain[name] = value;
  }
  return { plain: plain ?? {}, metadata: metadata ?? {} };
}

export class StripePeer {
  readonly intents = new Map<string, Intent>();
  readonly refunds: Refund[] = [];
  readonly disputes = new Map<
    string,
    { id: string; object: "dispute"; amount: number; status: string }
  >();
  /** Each idempotency key keeps its request body and its reply. */
  readonly #answers = new Map<string, { body: string; reply: Reply }>();
  /** The next requests fail in these ways. `cut` does the work and then drops the connection. */
  readonly fates: ("down" | "busy" | "cut")[] = [];
  #peer: HttpPeer | undefined;

  static async start(): Promise<StripePeer> {
    const peer = new StripePeer();
    peer.#peer = await HttpPeer.start((received) => peer.#answer(received));
    return peer;
  }

  get url(): string {
    return this.#peer?.url ?? "";
  }
  close = (): Promise<void> => this.#peer?.close() ?? Promise.resolve();

  pay(id: string, status = "succeeded"): void {
    Object.assign(this.#intent(id), { status, last_payment_error: null });
  }
  decline(id: string, message: string): void {
    Object.assign(this.#intent(id), {
      status: "requires_payment_method",
      last_payment_error: { message },
    });
  }
  dispute(id: string, status: string): void {
    const { amount } = this.#intent(id);
    this.disputes.set(id, { id: "du_1", object: "dispute", amount, status });
  }

  #intent(id: string): Intent {
    const intent = this.intents.get(id);
    if (!intent) throw new Error(`There is no ${id}.`);
    return intent;
  }

  #answer({ method, path, headers, body }: Received): Reply {
    if (headers.authorization !== `Bearer ${KEY}`)
      return refused(401, "Invalid API Key provided");
    const fate = this.fates.shift();
    if (fate === "down") return refused(503, "Try again.");
    if (fate === "busy") return refused(429, "Too many requests.");
    const key = headers["idempotency-key"];
    const text = body.toString();
    const known = typeof key === "string" ? this.#answers.get(key) : undefined;
    if (known && known.body !== text)
      return json(400, {
        error: {
          type: "idempotency_error",
          message: "Keys for idempotent requests differ.",
        },
      });
    const reply =
      known?.reply ??
      this.#do(method, new URL(path, "http://stripe"), new URLSearchParams(text));
    if (typeof key === "string" && method === "POST")
      this.#answers.set(key, { body: text, reply });
    return fate === "cut" ? { ...reply, cut: true } : reply;
  }

  #do(method: string, { pathname, searchParams }: URL, form: URLSearchParams): Reply {
    const [, , what, id, verb] = pathname.split("/");
    if (what === "disputes") {
      const found = this.disputes.get(searchParams.get("payment_intent") ?? "");
      return json(200, { object: "list", data: found ? [found] : [], has_more: false });
    }
    if (what === "refunds") return this.#refund(form);
    if (what !== "payment_intents")
      return refused(404, `Unrecognized request URL (${method}: ${pathname}).`);
    if (id === undefined) return this.#create(form);
    const intent = this.intents.get(id);
    if (!intent)
      return refused(404, `No such payment_intent: '${id}'`, "resource_missing");
    if (verb === "cancel") {
      if (intent.status === "succeeded" || intent.status === "processing")
        return refused(
          400,
          `You cannot cancel this PaymentIntent: it is ${intent.status}.`,
          "unexpected_state",
        );
      intent.status = "canceled";
    }
    return json(200, this.#shown(intent));
  }

  #create(form: URLSearchParams): Reply {
    const { plain, metadata } = fieldsOf(form);
    const { amount = "", currency = "" } = plain;
    if (!/^[1-9]\d*$/.test(amount)) return refused(400, "Invalid integer: amount");
    const id = `pi_${randomUUID().replaceAll("-", "")}`;
    const rest = {
      status: "requires_payment_method",
      last_payment_error: null,
      latest_charge: null,
      metadata,
    };
    const secret = `${id}_secret_1`;
    const intent: Intent = {
      id,
      object: "payment_intent",
      amount: Number(amount),
      currency,
      client_secret: secret,
      ...rest,
    };
    this.intents.set(id, intent);
    return json(200, this.#shown(intent));
  }

  #refund(form: URLSearchParams): Reply {
    const { plain, metadata } = fieldsOf(form);
    const intent = this.intents.get(plain.payment_intent ?? "");
    if (intent?.status !== "succeeded")
      return refused(400, "This PaymentIntent does not have a successful charge.");
    const amount = Number(plain.amount);
    if (this.#sentBack(intent.id) + amount > intent.amount)
      return refused(400, "Refund amount is greater than unrefunded amount on charge.");
    const id = `re_${randomUUID().replaceAll("-", "")}`;
    const refund: Refund = {
      id,
      object: "refund",
      amount,
      status: "succeeded",
      payment_intent: intent.id,
      metadata,
    };
    this.refunds.push(refund);
    return json(200, refund);
  }

  #sentBack = (id: string): number =>
    this.refunds.reduce(
      (sum, one) =>
        sum + (one.payment_intent === id && one.status === "succeeded" ? one.amount : 0),
      0,
    );

  #shown(intent: Intent): object {
    if (intent.status !== "succeeded") return intent;
    const data = this.refunds.filter(
      ({ payment_intent }) => payment_intent === intent.id,
    );
    const charge = {
      id: "ch_1",
      object: "charge",
      amount_refunded: this.#sentBack(intent.id),
      disputed: this.disputes.has(intent.id),
      refunds: { object: "list", data },
      balance_transaction: {
        id: "txn_1",
        object: "balance_transaction",
        fee: 42,
        currency: intent.currency,
      },
    };
    return { ...intent, latest_charge: charge };
  }
}

const { webhooks } = new Stripe(KEY);

/** An event of Stripe's and its header. @param at when it is signed */
export function signed(type: string, object: object, secret: string, at = new Date()) {
  const created = Math.floor(at.getTime() / 1000);
  const event = {
    id: `evt_${randomUUID()}`,
    object: "event",
    type,
    created,
    data: { object },
  };
  const body = JSON.stringify(event);
  return {
    body,
    signature: webhooks.generateTestHeaderString({
      payload: body,
      secret,
      timestamp: created,
    }),
  };
}
