/**
 * A mock of the part of https://docs.stripe.com/api that billing uses. Unlike stripe-mock, it keeps state. Tests
 * simulate payers with `pay`, `decline` and `dispute`, and send the signed webhooks themselves.
 */
import { randomUUID } from "node:crypto";
import Stripe from "stripe";
import { HttpPeer, type ReceivedRequest, type Reply } from "./http.ts";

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
  /** The connected account for which the intent was created. */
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
const errorReply = (status: number, message: string, code?: string): Reply =>
  json(status, {
    error: { type: status >= 500 ? "api_error" : "invalid_request_error", message, code },
  });

/**
 * Splits Stripe's form fields into metadata and the rest. For example, `metadata[paymentId]=1` becomes `{ metadata: {
 * paymentId: "1" } }`.
 */
function parseForm(form: URLSearchParams): {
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
  /** The balance transactions that the list endpoint returns, newest first. */
  readonly balanceTransactions: { id: string }[] = [];
  /** The request body and the reply of each idempotency key. */
  readonly #repliesByKey = new Map<string, { body: string; reply: Reply }>();
  /**
   * The failures of the next requests: `down` returns 503, `busy` 429, and `cut` processes the request and then drops
   * the connection.
   */
  readonly fates: ("down" | "busy" | "cut" | "forbidden")[] = [];
  /**
   * Makes the next POST return 500, before or after it has taken effect. Like Stripe, the mock repeats that response
   * for the same idempotency key.
   */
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
  /**
   * Opens or updates a dispute of a payment.
   * @param balanceChanges the amount and fee of each balance transaction
   */
  dispute(
    id: string,
    status: string,
    balanceChanges: [number, number][] = [],
    reason = "fraudulent",
  ): void {
    const { amount, currency } = this.#intent(id);
    const balance_transactions = balanceChanges.map(([sum, fee], index) => ({
      id: `txn_${id}_${index}`,
      amount: sum,
      fee,
      currency,
      created: 1_800_000_000 + index,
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
  /** Expires all idempotency keys, as Stripe does after a day. */
  forgetKeys(): void {
    this.#repliesByKey.clear();
  }

  #intent(id: string): Intent {
    const intent = this.intents.get(id);
    if (!intent) throw new Error(`There is no ${id}.`);
    return intent;
  }

  #answer({ method, path, headers, body }: ReceivedRequest): Reply {
    if (headers.authorization !== `Bearer ${KEY}`)
      return errorReply(401, "Invalid API Key provided");
    const failure = this.fates.shift();
    if (failure === "down") return errorReply(503, "Try again.");
    if (failure === "forbidden") return errorReply(403, "The key lacks a permission.");
    if (failure === "busy") return errorReply(429, "Too many requests.");
    const key = headers["idempotency-key"];
    const text = body.toString();
    const storedReply = typeof key === "string" ? this.#repliesByKey.get(key) : undefined;
    if (storedReply && storedReply.body !== text)
      return json(400, {
        error: {
          type: "idempotency_error",
          message: "Keys for idempotent requests differ.",
        },
      });
    const account = headers["stripe-account"]?.toString();
    const work = () =>
      this.#route(
        method,
        new URL(path, "http://stripe"),
        new URLSearchParams(text),
        account,
      );
    const reply =
      storedReply?.reply ?? (method === "POST" ? this.#runOrFail(work) : work());
    if (typeof key === "string" && method === "POST")
      this.#repliesByKey.set(key, { body: text, reply });
    return failure === "cut" ? { ...reply, cut: true } : reply;
  }

  #runOrFail(work: () => Reply): Reply {
    const { breaks } = this;
    this.breaks = undefined;
    if (breaks === "after") work();
    return breaks ? errorReply(500, "An unknown error occurred.") : work();
  }

  #list(resource: string | undefined, query: URLSearchParams): Reply {
    const ref = query.get("payment_intent") ?? "";
    const after = this.balanceTransactions.findIndex(
      ({ id }) => id === query.get("starting_after"),
    );
    const items =
      {
        disputes: [this.disputes.get(ref) ?? []].flat(),
        refunds: this.refunds.filter(({ payment_intent }) => payment_intent === ref),
        transfers: this.transfers,
        balance_transactions: this.balanceTransactions.slice(after + 1),
      }[resource ?? ""] ?? [];
    const data = items.slice(0, Number(query.get("limit") ?? 10));
    return json(200, { object: "list", data, has_more: data.length < items.length });
  }

  #transfer(form: URLSearchParams): Reply {
    const { plain, metadata } = parseForm(form);
    const transfer = {
      ...plain,
      id: `tr_${this.transfers.length}`,
      created: 1_800_000_000,
      metadata,
    };
    this.transfers.push(transfer);
    return json(200, transfer);
  }

  #route(
    method: string,
    { pathname, searchParams }: URL,
    form: URLSearchParams,
    account: string | undefined,
  ): Reply {
    const [, , resource, id, verb] = pathname.split("/");
    if (method === "GET" && id === undefined) return this.#list(resource, searchParams);
    if (resource === "refunds") return this.#refund(form);
    if (resource === "transfers") return this.#transfer(form);
    if (resource !== "payment_intents")
      return errorReply(404, `Unrecognized request URL (${method}: ${pathname}).`);
    if (id === undefined) return this.#create(form, account);
    const intent = this.intents.get(id);
    if (!intent || intent.account !== account)
      return errorReply(404, `No such payment_intent: '${id}'`, "resource_missing");
    if (verb === "cancel") {
      if (intent.status === "succeeded" || intent.status === "processing")
        return errorReply(
          400,
          `You cannot cancel this PaymentIntent: it is ${intent.status}.`,
          "unexpected_state",
        );
      intent.status = "canceled";
    }
    return json(200, this.#toResponse(intent));
  }

  #create(form: URLSearchParams, account: string | undefined): Reply {
    const { plain, metadata } = parseForm(form);
    const { amount = "", currency = "" } = plain;
    if (!/^[1-9]\d*$/.test(amount)) return errorReply(400, "Invalid integer: amount");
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
    return json(200, this.#toResponse(intent));
  }

  #refund(form: URLSearchParams): Reply {
    const { plain, metadata } = parseForm(form);
    const intent = this.intents.get(plain.payment_intent ?? "");
    if (intent?.status !== "succeeded")
      return errorReply(400, "This PaymentIntent does not have a successful charge.");
    const amount = Number(plain.amount);
    if (this.#sumRefunds(intent.id) + amount > intent.amount)
      return errorReply(
        400,
        "Refund amount is greater than unrefunded amount on charge.",
      );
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

  #sumRefunds = (id: string): number =>
    this.refunds.reduce(
      (sum, refund) =>
        sum +
        (refund.payment_intent === id && refund.status === "succeeded"
          ? refund.amount
          : 0),
      0,
    );

  #toResponse(intent: Intent): object {
    if (intent.status !== "succeeded") return intent;
    const data = this.refunds.filter(
      ({ payment_intent }) => payment_intent === intent.id,
    );
    const charge = {
      id: "ch_1",
      object: "charge",
      amount_refunded: this.#sumRefunds(intent.id),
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

/** Builds a Stripe webhook, and returns its body and its signature header. */
export function buildSignedWebhook(
  type: string,
  object: object,
  secret: string,
  signedAt = new Date(),
  account?: string,
) {
  const created = Math.floor(signedAt.getTime() / 1000);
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
