/**
 * The part of billing's contract for connected accounts (Stripe Connect), for the payment provider's payouts to the
 * bank, and for transfers to service providers.
 */
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { byId, command, Id } from "#shared/fields";
import {
  ConnectedAccountSchema,
  OnboardingSchema,
  onboardingParams,
  ProviderPayoutSchema,
  ProviderTransferSchema,
} from "./schemas.ts";

export const connectSchemas = {
  ConnectedAccount: ConnectedAccountSchema,
  ProviderPayout: ProviderPayoutSchema,
  ProviderTransfer: ProviderTransferSchema,
};

export const connectActions = {
  getBuildingAccount: action({
    summary: "Show a building's own account at the payment provider",
    access: "manager",
    params: byId,
    result: ConnectedAccountSchema,
    rest: { method: "GET", path: "/buildings/{id}/connected-account", problems: [409] },
  }),
  onboardBuilding: action({
    summary:
      "Open a building's own account at the payment provider, or continue: returns a link to its form",
    access: "manager",
    params: { id: Id, ...onboardingParams },
    result: OnboardingSchema,
    rest: { ...command("/buildings/{id}/connected-account/onboarding"), shownOnce: true },
  }),
  getConnectedAccount: action({
    summary:
      "Show the caller's account at the payment provider, to which their earnings are transferred",
    access: "user",
    params: {},
    result: ConnectedAccountSchema,
    rest: { method: "GET", path: "/connected-account", problems: [409] },
  }),
  onboardProvider: action({
    summary:
      "Open a verified service provider's account at the payment provider, or continue: returns a link to its form",
    access: "user",
    params: onboardingParams,
    result: OnboardingSchema,
    rest: { ...command("/connected-account/onboarding"), shownOnce: true },
  }),
  listProviderPayouts: action({
    summary:
      "List what the payment provider has paid out to the bank for a building, newest first",
    access: "manager",
    params: { id: Id, ...pagingParams },
    result: pageOf(ProviderPayoutSchema),
    rest: { method: "GET", path: "/buildings/{id}/provider-payouts" },
  }),
  listProviderTransfers: action({
    summary:
      "List the transfers of a building's payout runs to service providers' connected accounts, newest first",
    access: "manager",
    params: { id: Id, ...pagingParams },
    result: pageOf(ProviderTransferSchema),
    rest: { method: "GET", path: "/buildings/{id}/provider-transfers" },
  }),
};
