/** Connected accounts, and the money that leaves a payment provider. Pure. */
import type { Static } from "typebox";
import type { ResourceDoc } from "#shared/fields";
import { revise } from "#shared/revise";
import { viewOf } from "#shared/view";
import type { ProviderName, Purse } from "../card-payments/model.ts";
import type { AccountKind, SeenAccount } from "../card-payments/provider.ts";
import {
  ConnectedAccountSchema,
  ProviderPayoutSchema,
  ProviderTransferSchema,
} from "./schemas.ts";

/** `_id` is the id of the building, or of the service provider's user. */
export interface ConnectedDoc extends ResourceDoc, Omit<SeenAccount, "canReceive"> {
  kind: AccountKind;
  provider: ProviderName;
  status: Static<typeof ConnectedAccountSchema>["status"];
}

/** @returns the same object if nothing has changed */
export function observed(
  before: ConnectedDoc,
  seen: SeenAccount,
  now: Date,
): ConnectedDoc {
  const { canReceive, isSubmitted, canPayOut, missing } = seen;
  const idle = before.status === "onboarding" ? "onboarding" : "restricted";
  const status = canReceive ? "active" : idle;
  const isSame =
    status === before.status &&
    isSubmitted === before.isSubmitted &&
    canPayOut === before.canPayOut &&
    missing.join() === before.missing.join();
  return isSame
    ? before
    : revise(before, now, { status, isSubmitted, canPayOut, missing });
}

/** How far the history of an account at the provider is booked. */
export interface HistoryDoc {
  /** `keyOf` its account. */
  _id: string;
  /** It gets what belongs to no payment. For the installation's own account: the building that was paid first. */
  buildingId: string;
  since: Date;
  /** When something last moved, or was expected to. */
  movedAt: Date;
  /** A job reads it daily. */
  isWatched: boolean;
}

export const keyOf = ({ name, account = "own" }: Purse): string => `${name}/${account}`;

export interface Share {
  buildingId: string;
  amount: number;
}

export interface ProviderPayoutDoc extends ResourceDoc {
  provider: ProviderName;
  ref: string;
  /** The building to whose bank it goes. null: it is from the installation's own account, and may reach any. */
  buildingId: string | null;
  amount: number;
  currency: string;
  /** They add up to `amount`. */
  shares: Share[];
  status: Static<typeof ProviderPayoutSchema>["status"];
  arrivesAt: Date;
  marks: string[];
}

/** The payment of one job to its provider's connected account. */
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

export const viewConnected = viewOf(ConnectedAccountSchema);
export const viewProviderTransfer = viewOf(ProviderTransferSchema);
export const viewProviderPayout = viewOf(
  ProviderPayoutSchema,
  ({ shares }: ProviderPayoutDoc, id: string) => ({
    amount: shares.find(({ buildingId }) => buildingId === id)?.amount ?? 0,
  }),
);
