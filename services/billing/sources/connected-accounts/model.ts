/**
 * The stored types for connected accounts, for the payment provider's payouts to the bank, and for transfers to service
 * providers.
 */
import type { Static } from "typebox";
import type { ResourceDoc } from "#shared/fields";
import { revise } from "#shared/revise";
import { viewOf } from "#shared/view";
import type {
  ProviderAccount,
  ProviderName,
} from "../../documents/card-payments/model.ts";
import type {
  AccountKind,
  RemoteAccount,
} from "../../documents/card-payments/provider.ts";
import {
  ConnectedAccountSchema,
  ProviderPayoutSchema,
  ProviderTransferSchema,
} from "./schemas.ts";

/**
 * The account of a building or a service provider at the payment provider. `_id` is the building's id, or the service
 * provider's user id.
 */
export interface ConnectedAccountDoc
  extends ResourceDoc,
    Omit<RemoteAccount, "canReceive"> {
  kind: AccountKind;
  provider: ProviderName;
  status: Static<typeof ConnectedAccountSchema>["status"];
}

/**
 * Returns the connected account updated to the state that the payment provider reports.
 * @returns the same object if nothing has changed
 */
export function applyRemoteAccount(
  before: ConnectedAccountDoc,
  remoteAccount: RemoteAccount,
  now: Date,
): ConnectedAccountDoc {
  const { canReceive, isSubmitted, canPayOut, missing } = remoteAccount;
  const inactiveStatus = before.status === "onboarding" ? "onboarding" : "restricted";
  const status = canReceive ? "active" : inactiveStatus;
  const isSame =
    status === before.status &&
    isSubmitted === before.isSubmitted &&
    canPayOut === before.canPayOut &&
    missing.join() === before.missing.join();
  return isSame
    ? before
    : revise(before, now, { status, isSubmitted, canPayOut, missing });
}

/**
 * Records up to which time (`since`) billing has read and booked the balance history of an account at the payment
 * provider.
 */
export interface BalanceHistoryDoc {
  /** The account's key, such as `stripe/acct_123`, or `stripe/own` for the installation's own account. */
  _id: string;
  /**
   * The building on which amounts that belong to no payment are booked, such as general fees. For the installation's
   * own account, which all buildings share, it is the building of the first payment.
   */
  buildingId: string;
  since: Date;
  /**
   * The time of the account's last activity: a balance change, or a payment or webhook that started the daily reading.
   * The reading stops when this time is too long ago.
   */
  movedAt: Date;
  /** Whether a daily job reads this account's history. */
  isWatched: boolean;
}

export const toAccountKey = ({ name, account = "own" }: ProviderAccount): string =>
  `${name}/${account}`;

export interface BuildingShare {
  buildingId: string;
  amount: number;
}

export interface ProviderPayoutDoc extends ResourceDoc {
  provider: ProviderName;
  ref: string;
  /**
   * The building whose bank account receives the payout. Null for a payout from the installation's own account, which
   * may arrive in any building's bank account.
   */
  buildingId: string | null;
  amount: number;
  currency: string;
  /** Each building's part of the payout. The parts add up to `amount`. */
  shares: BuildingShare[];
  status: Static<typeof ProviderPayoutSchema>["status"];
  arrivesAt: Date;
  /** The texts by which a bank statement may name the payout, such as "Stripe". */
  marks: string[];
}

/** A transfer of one job's earning to the service provider's connected account. */
export interface ProviderTransferDoc extends ResourceDoc {
  runId: string;
  jobId: string;
  paymentId: string;
  providerId: string;
  buildingId: string;
  /** The payment provider's id for the connected account. */
  destination: string;
  amount: number;
  currency: string;
  status: Static<typeof ProviderTransferSchema>["status"];
  failure: string | null;
}

export const viewConnectedAccount = viewOf(ConnectedAccountSchema);
export const viewProviderTransfer = viewOf(ProviderTransferSchema);
export const viewProviderPayout = viewOf(
  ProviderPayoutSchema,
  ({ shares }: ProviderPayoutDoc, id: string) => ({
    amount: shares.find(({ buildingId }) => buildingId === id)?.amount ?? 0,
  }),
);
