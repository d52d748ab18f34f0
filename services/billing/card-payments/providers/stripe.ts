/** The Stripe adapter, using the official SDK. The payer confirms a PaymentIntent with Stripe's form in the client. */

import type Stripe from "stripe";
import { isId } from "#backbone/basics";
import { ProviderRefusedError, type Refusal, WebhookRefusedError } from "../errors.ts";
import {
  type AccountRef,
  madeBefore,
  type Notice,
  type PaymentProvider,
  type Seen,
} from "../provider.ts";
import { TOLERANCE_S } from "../signature.ts";
import { stripeAccounts } from "./stripe-accounts.ts";
import {
  chargeOf,
  idOf,
  movementOf,
  SLOW_METHODS,
  seenOf,
  seenRefund,
  timeOf,
  toStripe,
} from "./stripe-objects.ts";
import { asked, sdk } from "./stripe-sdk.ts";

const TIMEOUT_MS = 8_000;
/** The largest page that Stripe gives. */
const PAGE = 100;
const MAX_LISTED = 10_000;

export interface StripeSettings {
  secretKey: string;
  publishableKey?: string;
  /** Signing secrets of the webhook endpoints: the account's own, that for connected accounts, and their successors. */
  webhookSecrets: readonly string[];
  /** https://api.stripe.com */
  url: string;
}

const EXPAND = ["latest_charge.balance_transaction", "latest_charge.refunds"];

/** The options of a request that is made in the name of a connected account, or in our own. */
const inNameOf = (
  account: AccountRef,
  idempotencyKey?: string,
): Stripe.RequestOptions => ({
  ...(account !== undefined && { stripeAccount: account }),
  ...(idempotencyKey !== undefined && { idempotencyKey }),
});

export function stripeProvider({
  secretKey,
  publishableKey,
  webhookSecrets,
  url,
}: StripeSettings): PaymentProvider {
  const { protocol, hostname, port } = new URL(url);
  const stripe = new (sdk())(secretKey, {
    host: hostname,
    protocol: protocol === "http:" ? "http" : "https",
    ...(port !== "" && { port }),
    timeout: TIMEOUT_MS,
    // Jobs and payers do the retrying, with the same idempotency key.
    maxNetworkRetries: 0,
    telemetry: false,
  });

  const refundsOf = (ref: string, account: AccountRef) =>
    asked(
      stripe.refunds
        .list({ payment_intent: ref, limit: PAGE }, inNameOf(account))
        .autoPagingToArray({ limit: MAX_LISTED }),
    );

  const read = async (ref: string, account?: AccountRef): Promise<Seen> => {
    const intent = await asked(
      stripe.paymentIntents.retrieve(ref, { expand: EXPAND }, inNameOf(account)),
    );
    const charge = chargeOf(intent);
    const refunds = charge?.refunds?.has_more
      ? await refundsOf(ref, account)
      : charge?.refunds?.data;
    const disputes = charge?.disputed
      ? await asked(
          stripe.disputes.list({ payment_intent: ref, limit: PAGE }, inNameOf(account)),
        )
      : undefined;
    return seenOf(intent, refunds, disputes?.data);
  };

  return {
    name: "stripe",
    publishableKey: publishableKey || null,
    start: async ({ key, paymentId, amount, currency, subject, account, canWait }) => {
      const what = {
        amount: toStripe(amount, currency),
        currency: currency.toLowerCase(),
        automatic_payment_methods: { enabled: true },
        ...(!canWait && { excluded_payment_method_types: [...SLOW_METHODS] }),
        metadata: { paymentId, subjectType: subject.type, subjectId: subject.id },
      };
      return seenOf(
        await asked(stripe.paymentIntents.create(what, inNameOf(account, key))),
      );
    },
    read,
    cancel: async (ref, account) => {
      try {
        await asked(stripe.paymentIntents.cancel(ref, {}, inNameOf(account)));
      } catch (error) {
        // Stripe refuses if the payment has succeeded or is processing; return its current state.
        if (!(error instanceof ProviderRefusedError)) throw error;
      }
      return read(ref, account);
    },
    refund: async (request) => {
      const { ref, account, amount, currency, key, refundId, attempt } = request;
      const made = (await refundsOf(ref, account)).map((one) =>
        seenRefund(one, currency),
      );
      const what = {
        payment_intent: ref,
        amount: toStripe(amount, currency),
        metadata: { refundId, attempt },
      };
      return (
        madeBefore(made, request) ??
        seenRefund(
          await asked(stripe.refunds.create(what, inNameOf(account, key))),
          currency,
        )
      );
    },
    movements: async ({ account, of, after }) => {
      const which = {
        ...("since" in of
          ? { created: { gte: Math.floor(of.since.getTime() / 1000) } }
          : of),
        ...(after !== undefined && { starting_after: after }),
        limit: PAGE,
        expand: ["data.source"],
      };
      const { data, has_more } = await asked(
        stripe.balanceTransactions.list(which, inNameOf(account)),
      );
      return {
        items: data.map(movementOf),
        next: has_more ? data.at(-1)?.id : undefined,
      };
    },
    ...stripeAccounts(stripe),
    transfer: async ({ transferId, paymentRef, destination, amount, currency }) => {
      const intent = await asked(
        stripe.paymentIntents.retrieve(paymentRef, { expand: ["latest_charge"] }),
      );
      const charge = idOf(intent.latest_charge);
      if (charge === null) throw new ProviderRefusedError("The payment has no charge.");
      const since = { destination, created: { gte: intent.created }, limit: PAGE };
      const earlier = await asked(
        stripe.transfers.list(since).autoPagingToArray({ limit: MAX_LISTED }),
      );
      const what = {
        amount: toStripe(amount, currency),
        currency: currency.toLowerCase(),
        destination,
        source_transaction: charge,
        metadata: { transferId },
      };
      const { id, created } =
        earlier.find(({ metadata }) => metadata.transferId === transferId) ??
        (await asked(
          stripe.transfers.create(what, { idempotencyKey: `transfer/${transferId}` }),
        ));
      return { ref: id, at: timeOf(created) };
    },
    notice: (body, signature, now) =>
      noticeOf(verified(stripe, webhookSecrets, body, signature, now)),
  };
}

/** @throws WebhookRefusedError */
function verified(
  stripe: Stripe,
  secrets: readonly string[],
  body: string,
  signature: string,
  now: Date,
): Stripe.Event {
  let why: Refusal = "unsigned";
  for (const secret of secrets) {
    try {
      return stripe.webhooks.constructEvent(
        body,
        signature,
        secret,
        TOLERANCE_S,
        undefined,
        now.getTime(),
      );
    } catch (error) {
      if (!(error instanceof sdk().errors.StripeSignatureVerificationError))
        throw new WebhookRefusedError("malformed");
      if (why !== "old") why = reasonOf(error, signature);
    }
  }
  throw new WebhookRefusedError(why);
}

/** The SDK distinguishes these cases only by message. It reports an old timestamp only for a valid signature. */
function reasonOf({ message }: Error, signature: string): Refusal {
  if (message.includes("tolerance")) return "old";
  return /\bv1=/.test(signature) ? "forged" : "unsigned";
}

/** An event names a payment only if its object is, or refers to, a PaymentIntent. */
function noticeOf({ id, type, created, data, account }: Stripe.Event): Notice {
  const {
    object,
    id: own,
    payment_intent: named,
    metadata,
  } = data.object as {
    object: string;
    id?: string;
    payment_intent?: string | { id: string } | null;
    metadata?: Record<string, string> | null;
  };
  const ref = object === "payment_intent" ? own : idOf(named);
  const paymentId = metadata?.paymentId;
  const ours = paymentId !== undefined && isId(paymentId) ? paymentId : null;
  return {
    id,
    type,
    createdAt: timeOf(created),
    ref: ref ?? null,
    paymentId: ours,
    account,
  };
}
