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
  /** The connected account in whose name it was created. */
  account: string | undefined;
  excluded: string[];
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
  readonly disputes = new Map<string, object>();
  readonly transfers: object[] = [];
  /** Newest first. */
  readonly balanceTransactions: { id: string }[] = [];
  /** Each idempotency key keeps its request body and its reply. */
  readonly #answers = new Map<string, { body: string; reply: Reply }>();
  /** The next requests fail in these ways. `cut` does the work and then drops the connection. */
  readonly fates: ("down" | "busy" | "cut")[] = [];
  /** The next POST is answered with 500, before or after its work. Stripe keeps that answer with the key. */
  breaks: "before" | "after" | undefined;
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
  /** @param moved the amount and fee of each balance transaction */
  dispute(
    id: string,
    status: string,
    moved: [number, number][] = [],
    reason = "fraudulent",
  ): void {
    const { amount, currency } = this.#intent(id);
    const balance_transactions = moved.map(([sum, fee], at) => ({
      id: `txn_${id}_${at}`,
      amount: sum,
      fee,
      currency,
      created: 1_800_000_000 + at,
    }));
    this.disputes.set(id, {
      id: "du_1",
      object: "dispute",
      amount,
      currency,
      status,
      reason,
      balance_transactions,
    });
  }
  /** A day passes. */
  forgetKeys(): void {
    this.#answers.clear();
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
    const account = headers["stripe-account"]?.toString();
    const work = () =>
      this.#do(
        method,
        new URL(path, "http://stripe"),
        new URLSearchParams(text),
        account,
      );
    const reply = known?.reply ?? (method === "POST" ? this.#unlessBroken(work) : work());
    if (typeof key === "string" && method === "POST")
      this.#answers.set(key, { body: text, reply });
    return fate === "cut" ? { ...reply, cut: true } : reply;
  }

  #unlessBroken(work: () => Reply): Reply {
    const { breaks } = this;
    this.breaks = undefined;
    if (breaks === "after") work();
    return breaks ? refused(500, "An unknown error occurred.") : work();
  }

  #list(what: string | undefined, query: URLSearchParams): Reply {
    const ref = query.get("payment_intent") ?? "";
    const after = this.balanceTransactions.findIndex(
      ({ id }) => id === query.get("starting_after"),
    );
    const all =
      {
        disputes: [this.disputes.get(ref) ?? []].flat(),
        refunds: this.refunds.filter(({ payment_intent }) => payment_intent === ref),
        transfers: this.transfers,
        balance_transactions: this.balanceTransactions.slice(after + 1),
      }[what ?? ""] ?? [];
    const data = all.slice(0, Number(query.get("limit") ?? 10));
    return json(200, { object: "list", data, has_more: data.length < all.length });
  }

  #transfer(form: URLSearchParams): Reply {
    const { plain, metadata } = fieldsOf(form);
    const transfer = {
      ...plain,
      id: `tr_${this.transfers.length}`,
      created: 1_800_000_000,
      metadata,
    };
    this.transfers.push(transfer);
    return json(200, transfer);
  }

  #do(
    method: string,
    { pathname, searchParams }: URL,
    form: URLSearchParams,
    account: string | undefined,
  ): Reply {
    const [, , what, id, verb] = pathname.split("/");
    if (method === "GET" && id === undefined) return this.#list(what, searchParams);
    if (what === "refunds") return this.#refund(form);
    if (what === "transfers") return this.#transfer(form);
    if (what !== "payment_intents")
      return refused(404, `Unrecognized request URL (${method}: ${pathname}).`);
    if (id === undefined) return this.#create(form, account);
    const intent = this.intents.get(id);
    if (!intent || intent.account !== account)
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

  #create(form: URLSearchParams, account: string | undefined): Reply {
    const { plain, metadata } = fieldsOf(form);
    const { amount = "", currency = "" } = plain;
    if (!/^[1-9]\d*$/.test(amount)) return refused(400, "Invalid integer: amount");
    const id = `pi_${randomUUID().replaceAll("-", "")}`;
    const rest = {
      status: "requires_payment_method",
      last_payment_error: null,
      latest_charge: null,
      account,
      excluded: [...form].flatMap(([name, value]) =>
        name.startsWith("excluded_payment_method_types") ? value : [],
      ),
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
export function signed(
  type: string,
  object: object,
  secret: string,
  at = new Date(),
  account?: string,
) {
  const created = Math.floor(at.getTime() / 1000);
  const event = {
    id: `evt_${randomUUID()}`,
    object: "event",
    type,
    created,
    account,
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
