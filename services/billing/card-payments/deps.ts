/** Dependencies shared by the parts of billing. */
import type { ServiceBroker } from "moleculer";
import type { EventMeta, Store } from "#backbone";
import type { Clock } from "#backbone/basics";
import type { Metrics } from "#backbone/support";
import { appUrl } from "#shared/settings/addresses";
import { PaymentsOffError } from "./errors.ts";
import type { ProviderName } from "./model.ts";
import type { PaymentProvider } from "./provider.ts";
import { sandboxProvider } from "./providers/sandbox.ts";
import { stripeProvider } from "./providers/stripe.ts";

export interface BillingDeps {
  /** Stripe or a sandbox is set up. */
  hasProvider: boolean;
  /** The provider for new payments. @throws PaymentsOffError */
  provider: () => PaymentProvider;
  /** The provider with which a payment was begun. @throws PaymentsOffError */
  providerOf: (name: ProviderName) => PaymentProvider;
  /**
   * For a command that needs several transactions and is safe to repeat. The first transaction of an action's own store
   * would take the `Idempotency-Key` and store its result as the answer.
   */
  storeWithoutKey: (cause: EventMeta) => Store<"billing">;
  /** Where people return to from a provider's pages, unless their client names an address. */
  homeUrl: string;
  /** Who signs letters. Empty: not set. */
  firmName: string;
  clock: Clock;
  metrics: Metrics;
}

declare module "#shared/contract" {
  interface ServiceDeps {
    billing: BillingDeps;
  }
}

export function createDeps({ backbone }: Pick<ServiceBroker, "backbone">): BillingDeps {
  const { env, clock, metrics } = backbone;
  const providers: PaymentProvider[] = [];
  const returnUrlOf = (id: string): string => `${appUrl(env)}/payments/${id}`;
  if (env.SANDBOX_PAYMENTS_URL !== "")
    providers.push(
      sandboxProvider({
        url: env.SANDBOX_PAYMENTS_URL,
        secret: env.SANDBOX_PAYMENTS_SECRET,
        returnUrlOf,
      }),
    );
  if (env.STRIPE_SECRET_KEY !== "")
    providers.unshift(
      stripeProvider({
        secretKey: env.STRIPE_SECRET_KEY,
        publishableKey: env.STRIPE_PUBLISHABLE_KEY,
        webhookSecrets: env.STRIPE_WEBHOOK_SECRETS,
        url: env.STRIPE_URL,
      }),
    );
  const known = (provider: PaymentProvider | undefined): PaymentProvider => {
    if (!provider) throw new PaymentsOffError();
    return provider;
  };
  return {
    hasProvider: providers.length > 0,
    provider: () => known(providers[0]),
    providerOf: (name) => known(providers.find((one) => one.name === name)),
    storeWithoutKey: (cause) => backbone.store("billing", cause),
    homeUrl: appUrl(env),
    firmName: env.FIRM_NAME,
    clock,
    metrics,
  };
}
