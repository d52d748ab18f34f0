/** Stores a webhook and responds immediately. The consumer processes it later. */
import { type ActionContext, implement } from "#shared/domain/implement";
import { PaymentsOffError, WebhookRefusedError } from "../errors.ts";
import type { ProviderName } from "../model.ts";
import { countRefusal, keepWebhook } from "../webhooks.ts";

type Context = Pick<
  ActionContext<"billing.receiveSandboxWebhook">,
  "params" | "now" | "store" | "deps"
>;

async function receive(name: ProviderName, { params, now, store, deps }: Context) {
  const count = (outcome: string) =>
    deps.metrics.increment("webhooks.total", { provider: name, outcome });
  try {
    const notice = deps.providerOf(name).notice(params.body, params.signature ?? "", now);
    const isNew = await store.inTransaction((tx) => keepWebhook(tx, name, notice));
    count(isNew ? "received" : "repeated");
    return { received: true };
  } catch (error) {
    if (error instanceof WebhookRefusedError) {
      const why = String(error.data.why);
      count(why);
      await countRefusal(store.db, name, why, now);
    }
    // This is not an outage: the provider isn't configured, so no webhook is expected.
    if (error instanceof PaymentsOffError) throw new WebhookRefusedError("unexpected");
    throw error;
  }
}

export const receiveSandboxWebhook = implement(
  "billing.receiveSandboxWebhook",
  (context) => receive("sandbox", context),
);
export const receiveStripeWebhook = implement("billing.receiveStripeWebhook", (context) =>
  receive("stripe", context),
);
