/** The settings that only billing reads. */
import type { DomainSettings, SettingValues } from "#shared/settings/env";
import {
  integer,
  parsedList,
  pattern,
  text,
  url,
} from "#shared/settings/setting-readers";

const table = {
  STRIPE_SECRET_KEY: {
    read: pattern("", /^$|^(sk|rk)_\w+$/, "a secret key of Stripe: sk_..."),
    help: [
      "Payments by Stripe: secret key, and signing secrets of the webhook endpoint {PUBLIC_URL}/api/v1/webhooks/stripe, separated",
      "by a comma while one replaces the other. Not set: `npm start` runs a sandbox provider with test cards, which production",
      "refuses.",
    ],
    example: "sk_live_...",
  },
  STRIPE_WEBHOOK_SECRETS: {
    read: parsedList(
      (secret) => (secret.startsWith("whsec_") ? secret : undefined),
      "signing secrets of a webhook endpoint: whsec_...",
    ),
    example: "whsec_...",
  },
  STRIPE_PUBLISHABLE_KEY: {
    read: pattern("", /^$|^pk_\w+$/, "a publishable key of Stripe: pk_..."),
    help: "Passed on to browsers, which need it for Stripe's payment form. Gateways need it too, to let the portal load that form.",
    example: "pk_live_...",
  },
  STRIPE_URL: {
    read: url("https://api.stripe.com", ["https:", "http:"]),
  },
  SANDBOX_PAYMENTS_URL: {
    read: url("", ["http:", "https:"]),
    help: "URL and secret of a sandbox provider that is already running. Default: a private one is started.",
    example: "http://127.0.0.1:3060",
  },
  SANDBOX_PAYMENTS_SECRET: {
    read: text(""),
    example: "",
  },
  SANDBOX_PAYMENTS_PORT: {
    read: integer(3060, 0, 65_535),
    help: "Port of the private sandbox provider. If it is taken, the next free port is used.",
  },
};

export const settings: DomainSettings = {
  table,
  together: [
    ["STRIPE_SECRET_KEY", "STRIPE_WEBHOOK_SECRETS"],
    ["SANDBOX_PAYMENTS_URL", "SANDBOX_PAYMENTS_SECRET"],
  ],
  unsafeInProduction: ({ SANDBOX_PAYMENTS_URL }) =>
    SANDBOX_PAYMENTS_URL
      ? [
          "SANDBOX_PAYMENTS_URL must not be set when NODE_ENV=production, because it moves no real money",
        ]
      : [],
};

declare module "#shared/settings/env" {
  interface Env extends SettingValues<typeof table> {}
}
