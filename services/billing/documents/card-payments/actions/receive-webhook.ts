/**
 * Verifies and stores a payment provider's webhook, and responds immediately. Billing processes the webhook later, when
 * it handles `webhook.received`.
 */
import { type ActionContext, implement } from "#shared/domain/implement";
import { PaymentsOffError, WebhookRefusedError } from "../errors.ts";
import type { ProviderName } from "../model.ts";
import { countRefusal, storeWebhook } from "../webhooks.ts";

type Context = Pick<
  ActionContext<"billing.receiveSandboxWebhook">,
  "params" | "now" | "store" | "deps"
>;

async function receiveWebhook(name: ProviderName, { params, now, store, deps }: Context) {
  const countOutcome = (outcome: string) =>
    deps.metrics.increment("webhooks.total", { provider: name, outcome });
  try {
    const webhookEvent = deps
      .providerOf(name)
      .parseWebhook(params.body, params.signature ?? "", now);
    const isNew = await store.inTransaction((tx) => storeWebhook(tx, name, webhookEvent));
    countOutcome(isNew ? "received" : "repeated");
    return { received: true };
  } catch (error) {
    if (error instanceof WebhookRefusedError) {
      const reason = String(error.data.why);
      countOutcome(reason);
      await countRefusal(store.db, name, reason, now);
    }
    // If this payment provider isn't configured, reject its webhook with status 400. `PaymentsOffError` would wrongly
    // tell the sender that the service is temporarily unavailable.
    if (error instanceof PaymentsOffError) throw new WebhookRefusedError("unexpected");
    throw error;
  }
}

export const receiveSandboxWebhook = implement(
  "billing.receiveSandboxWebhook",
  (context) => receiveWebhook("sandbox", context),
);
export const receiveStripeWebhook = implement("billing.receiveStripeWebhook", (context) =>
  receiveWebhook("stripe", context),
);
