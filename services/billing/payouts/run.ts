/** A payout run pays a building's providers in one batch. Pure. */

import type { ResourceDoc } from "#shared/fields";
import { viewOf } from "#shared/view";
import {
  type ProviderTransferDoc,
  viewProviderTransfer,
} from "../connected-accounts/model.ts";
import { HouseAccountMissingError, NothingToPayOutError } from "./errors.ts";
import { type EarningDoc, netOf } from "./model.ts";
import { RunSchema } from "./schemas.ts";

/** `_id` is the user's id. */
export interface AccountDoc extends ResourceDoc {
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
}

export interface RunDoc extends ResourceDoc {
  buildingId: string;
  /** A snapshot taken when the run was created. */
  house: { name: string; iban: string | null };
  currency: string;
  amount: number;
  /** The sum of the transfers that the run has ordered, including those that have failed. */
  transferred?: number;
  payouts: Payout[];
}

interface House {
  buildingId: string;
  name: string;
  iban: string | null;
}

/**
 * Creates one transfer per provider. Providers without a payout account are left for a later run.
 * @param due earnings in one currency, for the building's bank to pay
 * @param sent earnings in the same currency that go to connected accounts
 * @throws NothingToPayOutError, HouseAccountMissingError
 */
export function newRun(
  id: string,
  { buildingId, name, iban }: House,
  due: readonly EarningDoc[],
  accounts: readonly AccountDoc[],
  now: Date,
  sent: readonly EarningDoc[] = [],
): RunDoc {
  const known = new Map(accounts.map((account) => [account._id, account]));
  const byProvider = Map.groupBy(due, ({ providerId }) => providerId);
  const payouts = [...byProvider].flatMap(([providerId, earnings]): Payout[] => {
    const providerUserId = earnings[0]?.providerUserId ?? null;
    const account = known.get(providerUserId ?? "");
    const amount = earnings.reduce((sum, earning) => sum + netOf(earning), 0);
    if (!account || amount <= 0) return [];
    const { holder, iban: to } = account;
    return [
      {
        providerId,
        providerUserId,
        holder,
        iban: to,
        amount,
        jobIds: earnings.map(({ _id }) => _id),
      },
    ];
  });
  if (payouts.length + sent.length === 0) throw new NothingToPayOutError(byProvider.size);
  if (iban === null && payouts.length > 0) throw new HouseAccountMissingError();
  const amount = payouts.reduce((sum, payout) => sum + payout.amount, 0);
  const stamp = { version: 1, createdAt: now, updatedAt: now };
  return {
    _id: id,
    buildingId,
    house: { name, iban },
    currency: (due[0] ?? sent[0])?.currency ?? "",
    amount,
    ...(sent.length > 0 && {
      transferred: sent.reduce((sum, earning) => sum + netOf(earning), 0),
    }),
    payouts,
    ...stamp,
  };
}

/** @param unsent the run's transfers that are pending or have failed */
export const viewRun = viewOf(
  RunSchema,
  ({ payouts, transferred }: RunDoc, unsent: readonly ProviderTransferDoc[]) => ({
    payouts: payouts.map(({ providerId, holder, iban, amount, jobIds }) => ({
      providerId,
      holder,
      iban,
      amount,
      jobs: jobIds.length,
    })),
    ...(transferred !== undefined && {
      transferred: unsent
        .filter(({ status }) => status === "failed")
        .reduce((rest, { amount }) => rest - amount, transferred),
    }),
    ...(unsent.length > 0 && { unsentTransfers: unsent.map(viewProviderTransfer) }),
  }),
);
