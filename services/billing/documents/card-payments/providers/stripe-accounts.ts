/**
 * Opens and reads Stripe's connected accounts. New Stripe platforms can open accounts only with the API "Accounts v2",
 * which older platforms may not have enabled, so both v1 and v2 are supported:
 * https://docs.stripe.com/connect/accounts-v2/account-creation. Accounts are always read with v1, which works for both.
 */
import type Stripe from "stripe";
import { ProviderRefusedError } from "../errors.ts";
import type {
  AccountKind,
  AccountRequest,
  PaymentProvider,
  RemoteAccount,
} from "../provider.ts";
import { fromUnixTime, toRemoteAccount } from "./stripe-objects.ts";
import { getStripeMessage, mapStripeErrors, sdk } from "./stripe-sdk.ts";

/**
 * The Accounts v1 parameters for each kind of account. A building pays Stripe's fees itself, and the platform is not
 * liable for its losses. For a service provider, the platform bears fees and losses, because Stripe requires that for
 * transfers.
 */
const V1_ACCOUNT_PARAMS: Readonly<Record<AccountKind, Stripe.AccountCreateParams>> = {
  building: {
    controller: {
      fees: { payer: "account" },
      losses: { payments: "stripe" },
      stripe_dashboard: { type: "full" },
    },
    capabilities: { card_payments: { requested: true }, transfers: { requested: true } },
  },
  provider: {
    controller: {
      fees: { payer: "application" },
      losses: { payments: "application" },
      stripe_dashboard: { type: "express" },
    },
    capabilities: { transfers: { requested: true } },
  },
};

/** The Accounts v2 parameters for each kind of account. They set the same terms as the v1 parameters. */
const V2_ACCOUNT_PARAMS: Readonly<
  Record<AccountKind, Stripe.V2.Core.AccountCreateParams>
> = {
  building: {
    dashboard: "full",
    defaults: {
      responsibilities: { fees_collector: "stripe", losses_collector: "stripe" },
    },
    configuration: { merchant: { capabilities: { card_payments: { requested: true } } } },
  },
  provider: {
    dashboard: "express",
    defaults: {
      responsibilities: {
        fees_collector: "application",
        losses_collector: "application",
      },
    },
    configuration: {
      recipient: {
        capabilities: { stripe_balance: { stripe_transfers: { requested: true } } },
      },
    },
  },
};

/**
 * Calls `v1`, and then `v2` if Stripe has rejected the first request. An outage is rethrown without calling `v2`,
 * because the first request may have succeeded. If Stripe rejects both requests, the error contains both messages.
 */
async function withV2Fallback<T>(v1: () => Promise<T>, v2: () => Promise<T>): Promise<T> {
  const reasons = new Set<string>();
  for (const sendRequest of [v1, v2]) {
    try {
      return await sendRequest();
    } catch (error) {
      if (!(error instanceof sdk().errors.StripeError)) throw error;
      const isRefusal =
        [400, 403, 404].includes(error.statusCode ?? 0) &&
        ![error.rawType, error.code].includes("idempotency_error");
      if (!isRefusal) throw error;
      reasons.add(getStripeMessage(error));
    }
  }
  throw new ProviderRefusedError([...reasons].join(" With Accounts v2: "));
}

export function stripeAccounts(
  stripe: Stripe,
): Pick<PaymentProvider, "openAccount" | "readAccount" | "onboardingLink"> {
  async function openV1({
    key,
    kind,
    ownerId,
    country,
  }: AccountRequest): Promise<RemoteAccount> {
    const params = {
      ...V1_ACCOUNT_PARAMS[kind],
      ...(country && { country }),
      metadata: { kind, ownerId },
    };
    return toRemoteAccount(
      await stripe.accounts.create(params, { idempotencyKey: key }),
      kind,
    );
  }

  async function openV2(request: AccountRequest): Promise<RemoteAccount> {
    const { key, kind, ownerId, email } = request;
    // Stripe's Accounts v2 API requires the country and e-mail address in this request, unlike v1. So the country
    // defaults to that of the platform's own account, as it does in v1.
    const country = request.country ?? (await stripe.accounts.retrieveCurrent()).country;
    const params = {
      ...V2_ACCOUNT_PARAMS[kind],
      ...(country && { identity: { country: country.toLowerCase() } }),
      ...(email && { contact_email: email }),
      metadata: { kind, ownerId },
    };
    const { id } = await stripe.v2.core.accounts.create(params, {
      idempotencyKey: `${key}/v2`,
    });
    return toRemoteAccount(await stripe.accounts.retrieve(id), kind);
  }

  return {
    openAccount: (request) =>
      mapStripeErrors(
        withV2Fallback(
          () => openV1(request),
          () => openV2(request),
        ),
      ),
    readAccount: async (ref, kind) =>
      toRemoteAccount(await mapStripeErrors(stripe.accounts.retrieve(ref)), kind),
    async onboardingLink({ ref: account, returnUrl, refreshUrl }) {
      const type = "account_onboarding";
      const urls = { return_url: returnUrl, refresh_url: refreshUrl };
      const { url, expires_at: expiry } = await mapStripeErrors(
        withV2Fallback<{ url: string; expires_at: number | string }>(
          () => stripe.accountLinks.create({ account, type, ...urls }),
          () =>
            stripe.v2.core.accountLinks.create({
              account,
              use_case: { type, account_onboarding: urls },
            }),
        ),
      );
      return {
        url,
        expiresAt: typeof expiry === "number" ? fromUnixTime(expiry) : new Date(expiry),
      };
    },
  };
}
