/** The dependencies that billing's actions, handlers and jobs receive as `deps`. */
import type { ServiceBroker } from "moleculer";
import type { EventMeta, Store } from "#backbone";
import type { Clock } from "#backbone/basics";
import type { Metrics } from "#backbone/support";
import { getAppUrl } from "#shared/settings/addresses";
import { PaymentsOffError } from "./errors.ts";
import type { ProviderName } from "./model.ts";
import type { PaymentProvider } from "./provider.ts";
import { sandboxProvider } from "./providers/sandbox.ts";
import { stripeProvider } from "./providers/stripe.ts";

export interface BillingDeps {
  /** Whether a payment provider (Stripe or the sandbox) is configured. */
  hasProvider: boolean;
  /**
   * Returns the payment provider for new payments. Stripe is preferred to the sandbox.
   * @throws PaymentsOffError if no provider is configured
   */
  provider: () => PaymentProvider;
  /**
   * Returns the payment provider with this name, such as the one at which a payment was started.
   * @throws PaymentsOffError if that provider is not configured
   */
  providerOf: (name: ProviderName) => PaymentProvider;
  /**
   * Returns a database store that ignores the request's `Idempotency-Key`. Use it in an action that runs several
   * transactions and is safe to repeat. The normal store would save the first transaction's result as the response for
   * that key, so a retried request would skip the other transactions.
   */
  storeWithoutKey: (cause: EventMeta) => Store<"billing">;
  /** The URL to which the payment provider's pages send people back, unless the client passes its own URL. */
  homeUrl: string;
  /**
   * The name of the property management firm, which appears as the signature of letters to payers. Empty if it is not
   * configured.
   */
  firmName: string;
  clock: Clock;
  metrics: Metrics;
}

declare module "#shared/contract" {
  interface ServiceDeps {
    billing: BillingDeps;
  }
}

export function createDeps({
  backbone,
  logger,
}: Pick<ServiceBroker, "backbone" | "logger">): BillingDeps {
  const { env, clock, metrics } = backbone;
  const providers: PaymentProvider[] = [];
  const buildReturnUrl = (id: string): string => `${getAppUrl(env)}/payments/${id}`;
  if (env.SANDBOX_PAYMENTS_URL !== "")
    providers.push(
      sandboxProvider({
        url: env.SANDBOX_PAYMENTS_URL,
        secret: env.SANDBOX_PAYMENTS_SECRET,
        buildReturnUrl,
      }),
    );
  if (env.STRIPE_SECRET_KEY !== "")
    providers.unshift(
      stripeProvider({
        secretKey: env.STRIPE_SECRET_KEY,
        publishableKey: env.STRIPE_PUBLISHABLE_KEY,
        webhookSecrets: env.STRIPE_WEBHOOK_SECRETS,
        url: env.STRIPE_URL,
        warn: (line) => logger.warn(line),
      }),
    );
  const requireProvider = (provider: PaymentProvider | undefined): PaymentProvider => {
    if (!provider) throw new PaymentsOffError();
    return provider;
  };
  return {
    hasProvider: providers.length > 0,
    provider: () => requireProvider(providers[0]),
    providerOf: (name) =>
      requireProvider(providers.find((provider) => provider.name === name)),
    storeWithoutKey: (cause) => backbone.store("billing", cause),
    homeUrl: getAppUrl(env),
    firmName: env.FIRM_NAME,
    clock,
    metrics,
  };
}
