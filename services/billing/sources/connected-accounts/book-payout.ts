/**
 * Books a payout from the payment provider to the bank. The money moves from the provider's clearing account to
 * `payouts_in_transit`, and back if the payout fails. It reaches the ledger's bank account only when a bank statement
 * is imported.
 * A payout from the installation's own account is divided among the buildings whose payments it contains.
 */
import type { JobKind, NewJob, Settle, Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { payoutsInTransit } from "../../books/ledger/accounts.ts";
import { getClearingAccount } from "../../books/ledger/card-entries.ts";
import { credit, debit, postEntries } from "../../books/ledger/postings.ts";
import { ProviderRefusedError } from "../../documents/card-payments/errors.ts";
import type { ProviderAccount } from "../../documents/card-payments/model.ts";
import { PROVIDER_LANE } from "../../documents/card-payments/poll-job.ts";
import type {
  BalanceMovement,
  RemotePayout,
} from "../../documents/card-payments/provider.ts";
import { retryUntilRefused } from "../../documents/card-payments/retries.ts";
import { buildFindPayoutJob } from "./arrival.ts";
import type { BuildingShare } from "./model.ts";
import { linkMovements } from "./movements.ts";
import { providerPayouts } from "./repository.ts";

const JOB_KIND = "book-payout";

interface JobData {
  /** The account at the payment provider from which the money is paid out. */
  purse: ProviderAccount;
  /**
   * The id of the default building. Amounts in the payout that belong to no payment, such as general fees, are booked
   * on it.
   */
  home: string;
  movement: BalanceMovement;
  payout: RemotePayout;
  /**
   * Each building's share of the payout so far. The job reads the payout's charges, refunds and fees page by page, and
   * adds each page to these sums.
   */
  shares: BuildingShare[];
  after?: string;
}

const buildJob = (data: JobData): NewJob<JobData> => ({
  kind: JOB_KIND,
  key: data.movement.ref,
  lane: PROVIDER_LANE,
  data,
});

/** Returns a list with the job that books the movement's payout, or an empty list if the movement is not a payout. */
export const buildPayoutJobs = (
  providerAccount: ProviderAccount,
  defaultBuildingId: string,
  movement: BalanceMovement,
): NewJob<JobData>[] =>
  movement.payout
    ? [
        buildJob({
          purse: providerAccount,
          home: defaultBuildingId,
          movement,
          payout: movement.payout,
          shares: [],
        }),
      ]
    : [];

const sumShares = (shares: readonly BuildingShare[]): number =>
  shares.reduce((sum, { amount }) => sum + amount, 0);
const negateShares = (shares: readonly BuildingShare[]): BuildingShare[] =>
  shares.map(({ buildingId, amount }) => ({ buildingId, amount: -amount }));
const mergeShares = (shares: readonly BuildingShare[]): BuildingShare[] =>
  [...Map.groupBy(shares, ({ buildingId }) => buildingId)]
    .map(([buildingId, parts]) => ({ buildingId, amount: sumShares(parts) }))
    .filter(({ amount }) => amount !== 0);

export const bookPayoutJob: JobKind<"billing", JobData> = {
  kind: JOB_KIND,
  run: async ({ data }, { deps }): Promise<Settle<"billing">> => {
    const { purse: providerAccount, payout, after } = data;
    if (providerAccount.account !== undefined || payout.items !== "listed")
      return (tx) => recordPayout(tx, data);
    const page = await deps
      .providerOf(providerAccount.name)
      .movements({ filter: { payout: payout.ref }, after })
      .catch((error: unknown) => {
        if (error instanceof ProviderRefusedError) return { items: [], next: undefined };
        throw error;
      });
    return async (tx) => {
      const items = page.items.filter((movement) => movement.payout?.ref !== payout.ref);
      const shares = mergeShares([
        ...data.shares,
        ...(await loadBuildingShares(tx, items)),
      ]);
      if (page.next === undefined) return recordPayout(tx, { ...data, shares });
      await tx.reschedule(buildJob({ ...data, shares, after: page.next }));
    };
  },
  ...retryUntilRefused,
};

async function loadBuildingShares(
  tx: Tx<"billing">,
  items: readonly BalanceMovement[],
): Promise<BuildingShare[]> {
  const failedPayouts = await providerPayouts(tx)
    .find({
      ref: {
        $in: items.flatMap(({ payout, amount }) => (amount > 0 && payout?.ref) || []),
      },
    })
    .toArray();
  const directShares = (await linkMovements(tx, items)).flatMap(
    ({ movement, payment, transfer }) => {
      const buildingId = (payment ?? transfer)?.buildingId;
      return buildingId ? [{ buildingId, amount: movement.amount - movement.fee }] : [];
    },
  );
  return [...directShares, ...failedPayouts.flatMap(({ shares }) => shares)];
}

/**
 * Stores a payout from the payment provider to the bank, and posts it to the ledger. A negative balance movement is the
 * payout itself, and a positive movement means that it failed and came back. The two can be processed in either order.
 */
async function recordPayout(
  tx: Tx<"billing">,
  {
    purse: providerAccount,
    home: defaultBuildingId,
    movement,
    payout,
    shares: listedShares,
  }: JobData,
): Promise<void> {
  const payouts = providerPayouts(tx);
  const { ref, arrivesAt, marks } = payout;
  const { currency, at } = movement;
  const storedPayout = await payouts.findOne({ ref });
  const amount = Math.abs(movement.amount);
  const shares =
    storedPayout?.shares ??
    mergeShares([
      ...listedShares,
      { buildingId: defaultBuildingId, amount: amount - sumShares(listedShares) },
    ]);
  const hasFailed = movement.amount > 0;
  await postEntries(
    tx,
    (hasFailed ? negateShares(shares) : shares).map(({ buildingId, amount: part }) => ({
      cause: `provider.${hasFailed ? "payout_failed" : "payout"}/${ref}/${buildingId}`,
      lines: [
        debit(payoutsInTransit, part),
        credit(getClearingAccount(providerAccount), part),
      ],
      subject: { type: "provider" as const, id: buildingId },
      currency,
      buildingId,
      movedOn: at,
    })),
  );
  if (storedPayout) {
    if (hasFailed && storedPayout.status !== "failed")
      await payouts.updateOne(
        { ref },
        { $set: { status: "failed", updatedAt: tx.now }, $inc: { version: 1 } },
      );
    return;
  }
  const _id = newId();
  await payouts.insertOne({
    _id,
    provider: providerAccount.name,
    ref,
    buildingId: providerAccount.account === undefined ? null : defaultBuildingId,
    amount,
    currency,
    shares,
    status: hasFailed ? "failed" : "in_transit",
    arrivesAt,
    marks,
    version: 1,
    createdAt: tx.now,
    updatedAt: tx.now,
  });
  if (!hasFailed) await tx.schedule(buildFindPayoutJob(_id));
}
