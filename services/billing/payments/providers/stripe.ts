/** The Stripe adapter, using the official SDK. The payer confirms a PaymentIntent with Stripe's form in the client. */
import type Stripe from "stripe";
import { isId } from "#backbone/basics";
import { lazy, requirePackage } from "#shared/flow/lazy";
import { exponentOf } from "#shared/formats/currency";
import { shareOf } from "../../money.ts";
import {
  ProviderRefusedError,
  providerAway,
  type Refusal,
  WebhookRefusedError,
} from "../errors.ts";
import type { DisputeStatus } from "../model.ts";
import type { Notice, PaymentProvider, Seen, SeenRefund } from "../provider.ts";
import { TOLERANCE_S } from "../signature.ts";

const TIMEOUT_MS = 8_000;

export interface StripeSettings {
  secretKey: string;
  /** Signing secrets of the webhook endpoint; two while one is being replaced. */
  webhookSecrets: readonly string[];
  /** https://api.stripe.com */
  url: string;
}

/** Stripe's decimal places, where they differ from ISO 4217: https://docs.stripe.com/currencies#special-cases */
const DIGITS: Readonly<Record<string, number>> = { ISK: 2, UGX: 2, MGA: 0 };

/** Pure. @throws ProviderRefusedError for an amount that Stripe can't express */
export function toStripe(amount: number, currency: string): number {
  const more = (DIGITS[currency] ?? exponentOf(currency)) - exponentOf(currency);
  if (more >= 0) return amount * 10 ** more;
  const unit = 10 ** -more;
  if (amount % unit !== 0)
    throw new ProviderRefusedError(
      `${currency} is charged in steps of ${unit} minor units.`,
    );
  return amount / unit;
}
/** Pure. */
export function fromStripe(amount: number, currency: string): number {
  const more = (DIGITS[currency] ?? exponentOf(currency)) - exponentOf(currency);
  return more >= 0 ? shareOf(amount, 1, 10 ** more) : amount * 10 ** -more;
}

const sdk = lazy(() => requirePackage<typeof Stripe>("stripe"));

const STATUS: Readonly<Partial<Record<Stripe.PaymentIntent.Status, Seen["status"]>>> = {
  processing: "processing",
  succeeded: "succeeded",
  canceled: "cancelled",
};

const DISPUTES: Readonly<Partial<Record<Stripe.Dispute.Status, DisputeStatus>>> = {
  won: "won",
  lost: "lost",
  // An inquiry that closes without a chargeback takes no money.
  warning_closed: "won",
};

const EXPAND = ["latest_charge.balance_transaction", "latest_charge.refunds"];

export function stripeProvider({
  secretKey,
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

  const read = async (ref: string): Promise<Seen> => {
    const intent = await asked(stripe.paymentIntents.retrieve(ref, { expand: EXPAND }));
    const charge = typeof intent.latest_charge === "object" ? intent.latest_charge : null;
    const dispute = charge?.disputed
      ? (await asked(stripe.disputes.list({ payment_intent: ref, limit: 1 }))).data[0]
      : undefined;
    return seenOf(intent, charge, dispute);
  };

  return {
    name: "stripe",
    start: async ({ key, paymentId, amount, currency, subject }) => {
      const metadata = { paymentId, subjectType: subject.type, subjectId: subject.id };
      const sum = {
        amount: toStripe(amount, currency),
        currency: currency.toLowerCase(),
      };
      const how = { automatic_payment_methods: { enabled: true } };
      return seenOf(
        await asked(
          stripe.paymentIntents.create(
            { ...sum, ...how, metadata },
            { idempotencyKey: key },
          ),
        ),
      );
    },
    read,
    cancel: async (ref) => {
      try {
        await asked(stripe.paymentIntents.cancel(ref));
      } catch (error) {
        // Stripe refuses if the payment has succeeded or is processing; return its current state.
        if (!(error instanceof ProviderRefusedError)) throw error;
      }
      return read(ref);
    },
    refund: async ({ ref, amount, currency, key, refundId }) => {
      const what = {
        payment_intent: ref,
        amount: toStripe(amount, currency),
        metadata: { refundId },
      };
      return seenRefund(
        await asked(stripe.refunds.create(what, { idempotencyKey: key })),
      );
    },
    notice: (body, signature, now) =>
      noticeOf(verified(stripe, webhookSecrets, body, signature, now)),
  };
}

function seenOf(
  intent: Stripe.PaymentIntent,
  charge: Stripe.Charge | null = null,
  dispute?: Stripe.Dispute,
): Seen {
  const currency = intent.currency.toUpperCase();
  const money = (amount: number): number => fromStripe(amount, currency);
  const booked =
    charge && typeof charge.balance_transaction === "object"
      ? charge.balance_transaction
      : null;
  const status = STATUS[intent.status] ?? "requires_action";
  const fault = intent.last_payment_error;
  return {
    ref: intent.id,
    status,
    amount: money(intent.amount),
    currency,
    // Stripe limits card testing itself.
    declines: fault ? 1 : 0,
    declined: fault ? (fault.message ?? "The card was declined.") : null,
    // The fee is in the Stripe account's currency, and is ignored if that differs from the payment's.
    fee: booked && booked.currency === intent.currency ? money(booked.fee) : null,
    refundedAmount: money(charge?.amount_refunded ?? 0),
    refunds: (charge?.refunds?.data ?? []).map(seenRefund),
    dispute: dispute
      ? { amount: money(dispute.amount), status: DISPUTES[dispute.status] ?? "opened" }
      : null,
    payUrl: null,
    clientSecret: status === "requires_action" ? intent.client_secret : null,
  };
}

function seenRefund({ id, status, failure_reason }: Stripe.Refund): SeenRefund {
  if (status === "succeeded") return { ref: id, status, failure: null };
  if (status === "failed" || status === "canceled")
    return {
      ref: id,
      status: "failed",
      failure: failure_reason ?? "The bank has not taken it.",
    };
  return { ref: id, status: "pending", failure: null };
}

/** Maps Stripe's errors to ours. A wrong API key counts as an outage, so work is retried until the key is fixed. */
async function asked<T>(answer: Promise<T>): Promise<T> {
  try {
    return await answer;
  } catch (error) {
    const isRefusal =
      error instanceof sdk().errors.StripeInvalidRequestError ||
      error instanceof sdk().errors.StripeCardError;
    if (isRefusal) throw new ProviderRefusedError(error.message);
    throw error instanceof sdk().errors.StripeError ? providerAway("stripe") : error;
  }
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

/** An event concerns us only if its object is, or refers to, a PaymentIntent. */
function noticeOf({ id, type, created, data }: Stripe.Event): Notice {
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
  const ref =
    object === "payment_intent" ? own : typeof named === "object" ? named?.id : named;
  const paymentId = metadata?.paymentId;
  const ours = paymentId !== undefined && isId(paymentId) ? paymentId : null;
  return {
    id,
    type,
    createdAt: new Date(created * 1000),
    ref: ref ?? null,
    paymentId: ours,
  };
}
