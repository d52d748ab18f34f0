/**
 * Connected accounts. Stripe lets new platforms open them only with Accounts v2, which older ones may not have enabled:
 * https://docs.stripe.com/connect/accounts-v2/account-creation. The v1 API reads the accounts of both.
 */
import type Stripe from "stripe";
import { ProviderRefusedError } from "../errors.ts";
import type {
  AccountKind,
  AccountRequest,
  PaymentProvider,
  SeenAccount,
} from "../provider.ts";
import { accountOf, timeOf } from "./stripe-objects.ts";
import { asked, sdk } from "./stripe-sdk.ts";

/** A building pays its own fees and bears its own losses. For transfers, Stripe requires that the platform does. */
const V1_ACCOUNTS: Readonly<Record<AccountKind, Stripe.AccountCreateParams>> = {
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

/** The same terms in the words of v2. */
const V2_ACCOUNTS: Readonly<Record<AccountKind, Stripe.V2.Core.AccountCreateParams>> = {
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
 * Asks v2 only after a refusal, because after an outage v1 may have done the work. If both refuse, either may have given
 * the reason that matters.
 */
async function withV2Fallback<T>(v1: () => Promise<T>, v2: () => Promise<T>): Promise<T> {
  const reasons = new Set<string>();
  for (const ask of [v1, v2]) {
    try {
      return await ask();
    } catch (error) {
      if (!(error instanceof sdk().errors.StripeError)) throw error;
      const isRefusal =
        [400, 403, 404].includes(error.statusCode ?? 0) &&
        ![error.rawType, error.code].includes("idempotency_error");
      if (!isRefusal) throw error;
      reasons.add(error.message);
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
  }: AccountRequest): Promise<SeenAccount> {
    const what = {
      ...V1_ACCOUNTS[kind],
      ...(country && { country }),
      metadata: { kind, ownerId },
    };
    return accountOf(await stripe.accounts.create(what, { idempotencyKey: key }), kind);
  }

  async function openV2(request: AccountRequest): Promise<SeenAccount> {
    const { key, kind, ownerId, email } = request;
    // v2 requires what v1 takes from the platform or asks in its form.
    const country = request.country ?? (await stripe.accounts.retrieveCurrent()).country;
    const what = {
      ...V2_ACCOUNTS[kind],
      ...(country && { identity: { country: country.toLowerCase() } }),
      ...(email && { contact_email: email }),
      metadata: { kind, ownerId },
    };
    const { id } = await stripe.v2.core.accounts.create(what, {
      idempotencyKey: `${key}/v2`,
    });
    return accountOf(await stripe.accounts.retrieve(id), kind);
  }

  return {
    openAccount: (request) =>
      asked(
        withV2Fallback(
          () => openV1(request),
          () => openV2(request),
        ),
      ),
    readAccount: async (ref, kind) =>
      accountOf(await asked(stripe.accounts.retrieve(ref)), kind),
    async onboardingLink({ ref: account, returnUrl, refreshUrl }) {
      const type = "account_onboarding";
      const urls = { return_url: returnUrl, refresh_url: refreshUrl };
      const { url, expires_at: at } = await asked(
        withV2Fallback<{ url: string; expires_at: number | string }>(
          () => stripe.accountLinks.create({ account, type, ...urls }),
          () =>
            stripe.v2.core.accountLinks.create({
              account,
              use_case: { type, account_onboarding: urls },
            }),
        ),
      );
      return { url, expiresAt: typeof at === "number" ? timeOf(at) : new Date(at) };
    },
  };
}
