/**
 * The adapter for Stripe, which uses the official SDK. Billing creates a PaymentIntent, and the payer confirms it in
 * Stripe's form in the client.
 */

import type Stripe from "stripe";
import { isId } from "#backbone/basics";
import {
  ProviderRefusedError,
  type RefusalReason,
  WebhookRefusedError,
} from "../errors.ts";
import {
  type AccountRef,
  findEarlierRefund,
  type PaymentProvider,
  type RemotePayment,
  type WebhookEvent,
} from "../provider.ts";
import { SIGNATURE_TOLERANCE_S } from "../signature.ts";
import { stripeAccounts } from "./stripe-accounts.ts";
import {
  fromUnixTime,
  getLatestCharge,
  getObjectId,
  SLOW_METHODS,
  toMovement,
  toRemotePayment,
  toRemoteRefund,
  toStripeAmount,
} from "./stripe-objects.ts";
import { mapStripeErrors, sdk } from "./stripe-sdk.ts";

const TIMEOUT_MS = 8_000;
/** The maximum page size of Stripe's list endpoints. */
const PAGE_SIZE = 100;
const MAX_LIST_ITEMS = 10_000;

export interface StripeSettings {
  secretKey: string;
  publishableKey?: string;
  /**
   * The signing secrets of all webhook endpoints. There are several if connected accounts have their own endpoint, or
   * while a secret is being replaced.
   */
  webhookSecrets: readonly string[];
  /** The base URL of Stripe's API, normally https://api.stripe.com. */
  url: string;
  /** Logs a failed request with its id, by which Stripe's dashboard and support find it. */
  warn?: (line: string) => void;
}

const EXPANDED_FIELDS = ["latest_charge.balance_transaction", "latest_charge.refunds"];

/** Builds the options of a Stripe request. With `account`, the request is made on behalf of that connected account. */
const requestOptions = (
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
  warn,
}: StripeSettings): PaymentProvider {
  const { protocol, hostname, port } = new URL(url);
  const stripe = new (sdk())(secretKey, {
    host: hostname,
    protocol: protocol === "http:" ? "http" : "https",
    ...(port !== "" && { port }),
    timeout: TIMEOUT_MS,
    // The SDK must not retry, because billing's jobs and the payers' clients already retry with the same idempotency
    // key.
    maxNetworkRetries: 0,
    telemetry: false,
  });
  stripe.on("response", ({ status, request_id: requestId }: Stripe.ResponseEvent) => {
    if (status >= 400) warn?.(`Stripe answered ${status} to the request ${requestId}.`);
  });

  const listRefunds = (ref: string, account: AccountRef) =>
    mapStripeErrors(
      stripe.refunds
        .list({ payment_intent: ref, limit: PAGE_SIZE }, requestOptions(account))
        .autoPagingToArray({ limit: MAX_LIST_ITEMS }),
    );

  const read = async (ref: string, account?: AccountRef): Promise<RemotePayment> => {
    const intent = await mapStripeErrors(
      stripe.paymentIntents.retrieve(
        ref,
        { expand: EXPANDED_FIELDS },
        requestOptions(account),
      ),
    );
    const charge = getLatestCharge(intent);
    const refunds = charge?.refunds?.has_more
      ? await listRefunds(ref, account)
      : charge?.refunds?.data;
    const disputes = charge?.disputed
      ? await mapStripeErrors(
          stripe.disputes.list(
            { payment_intent: ref, limit: PAGE_SIZE },
            requestOptions(account),
          ),
        )
      : undefined;
    return toRemotePayment(intent, refunds, disputes?.data);
  };

  return {
    name: "stripe",
    publishableKey: publishableKey || null,
    start: async ({ key, paymentId, amount, currency, subject, account, canWait }) => {
      const params = {
        amount: toStripeAmount(amount, currency),
        currency: currency.toLowerCase(),
        automatic_payment_methods: { enabled: true },
        ...(!canWait && { excluded_payment_method_types: [...SLOW_METHODS] }),
        metadata: { paymentId, subjectType: subject.type, subjectId: subject.id },
      };
      return toRemotePayment(
        await mapStripeErrors(
          stripe.paymentIntents.create(params, requestOptions(account, key)),
        ),
      );
    },
    read,
    cancel: async (ref, account) => {
      try {
        await mapStripeErrors(
          stripe.paymentIntents.cancel(ref, {}, requestOptions(account)),
        );
      } catch (error) {
        // Stripe refuses to cancel a payment that has succeeded or is processing. The refusal is ignored, and the
        // caller gets the payment's current state.
        if (!(error instanceof ProviderRefusedError)) throw error;
      }
      return read(ref, account);
    },
    refund: async (request) => {
      const { ref, account, amount, currency, key, refundId, attempt } = request;
      const existingRefunds = (await listRefunds(ref, account)).map((refund) =>
        toRemoteRefund(refund, currency),
      );
      const params = {
        payment_intent: ref,
        amount: toStripeAmount(amount, currency),
        metadata: { refundId, attempt },
      };
      return (
        findEarlierRefund(existingRefunds, request) ??
        toRemoteRefund(
          await mapStripeErrors(
            stripe.refunds.create(params, requestOptions(account, key)),
          ),
          currency,
        )
      );
    },
    movements: async ({ account, filter, after }) => {
      const listParams = {
        ...("since" in filter
          ? { created: { gte: Math.floor(filter.since.getTime() / 1000) } }
          : filter),
        ...(after !== undefined && { starting_after: after }),
        limit: PAGE_SIZE,
        expand: ["data.source"],
      };
      const { data, has_more } = await mapStripeErrors(
        stripe.balanceTransactions.list(listParams, requestOptions(account)),
      );
      return {
        items: data.map(toMovement),
        next: has_more ? data.at(-1)?.id : undefined,
      };
    },
    ...stripeAccounts(stripe),
    transfer: async ({ transferId, paymentRef, destination, amount, currency }) => {
      const intent = await mapStripeErrors(
        stripe.paymentIntents.retrieve(paymentRef, { expand: ["latest_charge"] }),
      );
      const charge = getObjectId(intent.latest_charge);
      if (charge === null) throw new ProviderRefusedError("The payment has no charge.");
      const listParams = {
        destination,
        created: { gte: intent.created },
        limit: PAGE_SIZE,
      };
      const earlierTransfers = await mapStripeErrors(
        stripe.transfers.list(listParams).autoPagingToArray({ limit: MAX_LIST_ITEMS }),
      );
      const params = {
        amount: toStripeAmount(amount, currency),
        currency: currency.toLowerCase(),
        destination,
        source_transaction: charge,
        metadata: { transferId },
      };
      const { id, created } =
        earlierTransfers.find(({ metadata }) => metadata.transferId === transferId) ??
        (await mapStripeErrors(
          stripe.transfers.create(params, { idempotencyKey: `transfer/${transferId}` }),
        ));
      return { ref: id, at: fromUnixTime(created) };
    },
    parseWebhook: (body, signature, now) =>
      toWebhookEvent(verifyEvent(stripe, webhookSecrets, body, signature, now)),
  };
}

/**
 * Returns the webhook's event if its signature is valid for one of the secrets.
 * @throws WebhookRefusedError if the signature is missing, wrong or too old, or the body is malformed
 */
function verifyEvent(
  stripe: Stripe,
  secrets: readonly string[],
  body: string,
  signature: string,
  now: Date,
): Stripe.Event {
  let reason: RefusalReason = "unsigned";
  for (const secret of secrets) {
    try {
      return stripe.webhooks.constructEvent(
        body,
        signature,
        secret,
        SIGNATURE_TOLERANCE_S,
        undefined,
        now.getTime(),
      );
    } catch (error) {
      if (!(error instanceof sdk().errors.StripeSignatureVerificationError))
        throw new WebhookRefusedError("malformed");
      if (reason !== "old") reason = toRefusalReason(error, signature);
    }
  }
  throw new WebhookRefusedError(reason);
}

/**
 * Returns why a webhook's signature was rejected. The error's message is inspected because Stripe's SDK uses one error
 * class for all cases. The SDK mentions the time "tolerance" only if the signature is valid but too old.
 */
function toRefusalReason({ message }: Error, signature: string): RefusalReason {
  if (message.includes("tolerance")) return "old";
  return /\bv1=/.test(signature) ? "forged" : "unsigned";
}

/** Extracts the ids from a Stripe event. `ref` is set only if the event's object is a PaymentIntent, or refers to one. */
function toWebhookEvent({
  id,
  type,
  created,
  data,
  account,
}: Stripe.Event): WebhookEvent {
  const {
    object,
    id: objectId,
    payment_intent: intentReference,
    metadata,
  } = data.object as {
    object: string;
    id?: string;
    payment_intent?: string | { id: string } | null;
    metadata?: Record<string, string> | null;
  };
  const ref = object === "payment_intent" ? objectId : getObjectId(intentReference);
  const paymentId = metadata?.paymentId;
  const validPaymentId = paymentId !== undefined && isId(paymentId) ? paymentId : null;
  return {
    id,
    type,
    createdAt: fromUnixTime(created),
    ref: ref ?? null,
    paymentId: validPaymentId,
    account,
  };
}
