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
import { Amount, Currency } from "../basics/schemas.ts";
import { ProviderNameSchema } from "../card-payments/schemas.ts";

export const ConnectedAccountSchema = Type.Object({
  ...resource,
  provider: ProviderNameSchema,
  ref: Type.String({ description: "The payment provider's id for the account." }),
  status: described(
    oneOf("onboarding", "active", "restricted"),
    "`onboarding`: it has never been active, and is not used. `restricted`: it was active, and takes no money now.",
  ),
  isSubmitted: Type.Boolean({
    description: "Its holder has completed the payment provider's form.",
  }),
  canPayOut: Type.Boolean({
    description: "The payment provider pays its balance out to a bank.",
  }),
  missing: Type.Array(Type.String(), {
    description: "What the payment provider still needs, in its own terms.",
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
      "The holder's country, for a new account. Default: the building's, or else the installation's.",
    ),
  ),
  returnUrl: optionalUrl("Where the holder is sent after the form. Default: the app."),
  refreshUrl: optionalUrl(
    "Where the holder is sent if the link is used up. Default: `returnUrl`.",
  ),
};

export const OnboardingSchema = Type.Object({
  url: Type.String({
    description: "The payment provider's form. Open it at once, and pass it to nobody.",
  }),
  expiresAt: Time,
  account: ConnectedAccountSchema,
});

export const ProviderPayoutSchema = Type.Object({
  ...resource,
  provider: ProviderNameSchema,
  ref: Type.String({ description: "The payment provider's id for the payout." }),
  amount: described(Amount, "The building's part of it, in minor units."),
  currency: Currency,
  status: described(
    oneOf("in_transit", "arrived", "failed"),
    "`arrived`: it was found on a bank statement.",
  ),
  arrivesAt: described(Time, "When the payment provider expects it at the bank."),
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
    "After `failed`, the job is in the next payout run again.",
  ),
  failure: nullable(Type.String()),
});
