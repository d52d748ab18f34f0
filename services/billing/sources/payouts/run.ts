/** Builds payout runs. A run pays the due earnings of a building's service providers in one batch. */

import type { ResourceDoc } from "#shared/fields";
import { viewOf } from "#shared/view";
import {
  type ProviderTransferDoc,
  viewProviderTransfer,
} from "../connected-accounts/model.ts";
import { HouseAccountMissingError, NothingToPayOutError } from "./errors.ts";
import { computeNetEarning, type EarningDoc } from "./model.ts";
import { RunSchema } from "./schemas.ts";
import { isLeftOutOfFile } from "./sepa-countries.ts";

/** The bank account to which a service provider is paid. `_id` is the provider's user id. */
export interface PayoutAccountDoc extends ResourceDoc {
  holder: string;
  iban: string;
}

export interface Payout {
  providerId: string;
  providerUserId: string | null;
  holder: string;
  iban: string;
  amount: number;
  jobIds: string[];
  /**
   * Set if the run's SEPA file leaves this payout out. It is stored, so that the file of an earlier run, which the bank
   * may have paid in full, never changes.
   */
  isByHand?: true;
}

export const sumPayouts = (payouts: readonly Payout[]): number =>
  payouts.reduce((sum, { amount }) => sum + amount, 0);

export interface PayoutRunDoc extends ResourceDoc {
  buildingId: string;
  /** The building's name and IBAN at the time when this batch of payouts was created. */
  house: { name: string; iban: string | null };
  currency: string;
  amount: number;
  /**
   * The total that this payout run sends through the payment provider instead of the bank, in minor units. It includes
   * transfers that have failed.
   */
  transferred?: number;
  payouts: Payout[];
}

interface PayingBuilding {
  buildingId: string;
  name: string;
  iban: string | null;
}

/**
 * Builds a payout run, which is one batch of payouts, with one bank transfer per service provider. Providers who have
 * entered no bank account are left for a later run.
 * @param bankEarnings the earnings to pay from the building's bank account, all in one currency
 * @param transferEarnings the earnings to send to the providers' accounts at the payment provider, in the same currency
 * @throws NothingToPayOutError, HouseAccountMissingError
 */
export function newPayoutRun(
  id: string,
  { buildingId, name, iban }: PayingBuilding,
  bankEarnings: readonly EarningDoc[],
  accounts: readonly PayoutAccountDoc[],
  now: Date,
  transferEarnings: readonly EarningDoc[] = [],
): PayoutRunDoc {
  const accountsByUserId = new Map(accounts.map((account) => [account._id, account]));
  const earningsByProvider = Map.groupBy(bankEarnings, ({ providerId }) => providerId);
  const payouts = [...earningsByProvider].flatMap(([providerId, earnings]): Payout[] => {
    const providerUserId = earnings[0]?.providerUserId ?? null;
    const account = accountsByUserId.get(providerUserId ?? "");
    const amount = earnings.reduce((sum, earning) => sum + computeNetEarning(earning), 0);
    if (!account || amount <= 0) return [];
    const { holder, iban: payeeIban } = account;
    const isByHand = isLeftOutOfFile(earnings[0]?.currency ?? "", payeeIban, iban);
    return [
      {
        providerId,
        providerUserId,
        holder,
        iban: payeeIban,
        amount,
        jobIds: earnings.map(({ _id }) => _id),
        ...(isByHand && { isByHand }),
      },
    ];
  });
  if (payouts.length + transferEarnings.length === 0)
    throw new NothingToPayOutError(earningsByProvider.size);
  if (iban === null && payouts.length > 0) throw new HouseAccountMissingError();
  const amount = sumPayouts(payouts);
  const versionFields = { version: 1, createdAt: now, updatedAt: now };
  return {
    _id: id,
    buildingId,
    house: { name, iban },
    currency: (bankEarnings[0] ?? transferEarnings[0])?.currency ?? "",
    amount,
    ...(transferEarnings.length > 0 && {
      transferred: transferEarnings.reduce(
        (sum, earning) => sum + computeNetEarning(earning),
        0,
      ),
    }),
    payouts,
    ...versionFields,
  };
}

/**
 * Converts a payout run for the API. Failed transfers are subtracted from `transferred`.
 * @param unsentTransfers the run's transfers to connected accounts that are pending or have failed
 */
export const viewPayoutRun = viewOf(
  RunSchema,
  (
    { payouts, transferred }: PayoutRunDoc,
    unsentTransfers: readonly ProviderTransferDoc[],
  ) => ({
    payouts: payouts.map(({ providerId, holder, iban, amount, jobIds, isByHand }) => ({
      providerId,
      holder,
      iban,
      amount,
      jobs: jobIds.length,
      ...(isByHand && { isByHand }),
    })),
    ...(transferred !== undefined && {
      transferred: unsentTransfers
        .filter(({ status }) => status === "failed")
        .reduce((rest, { amount }) => rest - amount, transferred),
    }),
    ...(unsentTransfers.length > 0 && {
      unsentTransfers: unsentTransfers.map(viewProviderTransfer),
    }),
  }),
);
