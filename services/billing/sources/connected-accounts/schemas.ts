/**
 * The API schemas of connected accounts, of the payment provider's payouts to the bank, and of transfers to service
 * providers.
 */
import Type from "typebox";
import {
  Country,
  described,
  Id,
  nullable,
  oneOf,
  patterned,
  resource,
  Time,
} from "#shared/fields";
import { Amount, Currency } from "../../documents/basics/schemas.ts";
import { ProviderNameSchema } from "../../documents/card-payments/schemas.ts";

export const ConnectedAccountSchema = Type.Object({
  ...resource,
  provider: ProviderNameSchema,
  ref: Type.String({ description: "The payment provider's id for the account." }),
  status: described(
    oneOf("onboarding", "active", "restricted"),
    "`onboarding`: the account has never been active, and is not used yet. `active`: it receives money. `restricted`: it was active, but can't receive money at the moment.",
  ),
  isSubmitted: Type.Boolean({
    description:
      "Whether the account's holder has completed the payment provider's onboarding form.",
  }),
  canPayOut: Type.Boolean({
    description:
      "Whether the payment provider can pay the account's balance out to a bank account.",
  }),
  missing: Type.Array(Type.String(), {
    description:
      "The information that the payment provider still needs from the holder, by the provider's names, such as `external_account`.",
  }),
});

const optionalUrl = (description: string) =>
  Type.Optional(
    patterned("^https?://[^\\s@]+$", "must be a URL without a user name", {
      maxLength: 1_000,
      examples: ["https://example.com/billing"],
      description,
    }),
  );

export const onboardingParams = {
  country: Type.Optional(
    described(
      Country,
      "The holder's country, which is used when a new account is opened. Default: the building's country, or else that of the installation's own account.",
    ),
  ),
  returnUrl: optionalUrl("Where the holder is sent after the form. Default: the app."),
  refreshUrl: optionalUrl(
    "Where the holder is sent if the link has expired or was already used. Default: `returnUrl`.",
  ),
};

export const OnboardingSchema = Type.Object({
  url: Type.String({
    description:
      "The link to the payment provider's onboarding form. Open it immediately, and don't share it.",
  }),
  expiresAt: Time,
  account: ConnectedAccountSchema,
});

export const ProviderPayoutSchema = Type.Object({
  ...resource,
  provider: ProviderNameSchema,
  ref: Type.String({ description: "The payment provider's id for the payout." }),
  amount: described(Amount, "The building's part of the payout, in minor units."),
  currency: Currency,
  status: described(
    oneOf("in_transit", "arrived", "failed"),
    "The status is `arrived` once the payout has been found on an imported bank statement.",
  ),
  arrivesAt: described(
    Time,
    "When the payment provider expects the payout to reach the bank.",
  ),
});

export const ProviderTransferSchema = Type.Object({
  ...resource,
  runId: Id,
  jobId: Id,
  providerId: Id,
  amount: Amount,
  currency: Currency,
  status: described(
    oneOf("pending", "succeeded", "failed"),
    "If the transfer has `failed`, its job is included in the next payout run again.",
  ),
  failure: nullable(Type.String()),
});
