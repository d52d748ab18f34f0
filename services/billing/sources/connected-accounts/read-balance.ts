/**
 * The background job that reads and books the balance history of an account at the payment provider, one page per run.
 * It starts daily, and after a webhook about a payout.
 */
import type { JobKind, NewJob, Settle, Tx } from "#backbone";
import { DAY_MS, earlier, HOUR_MS, later } from "#backbone/basics";
import type { ProviderAccount } from "../../documents/card-payments/model.ts";
import { PROVIDER_LANE } from "../../documents/card-payments/poll-job.ts";
import { payments } from "../../documents/card-payments/repository.ts";
import { retryUntilRefused } from "../../documents/card-payments/retries.ts";
import { buildPayoutJobs } from "./book-payout.ts";
import { type BalanceHistoryDoc, toAccountKey } from "./model.ts";
import { bookMovements } from "./movements.ts";
import { balanceHistories, connectedAccounts } from "./repository.ts";

const JOB_KIND = "read-balance";
/**
 * Each reading of the history overlaps the previous reading by this much, because clocks differ and the provider may
 * list a movement late.
 */
const OVERLAP_MS = HOUR_MS;
/**
 * The daily reading of an account's history stops after this long without a balance change. By then, even an account
 * with monthly payouts has paid out its money. The next payment starts the reading again.
 */
const STOP_AFTER_IDLE_MS = 45 * DAY_MS;

interface JobData {
  /** The account at the payment provider whose history is read. */
  purse: ProviderAccount;
  /** The cursor of the page to read. Absent for the first page. */
  after?: string;
  /** The time up to which all movements will be booked once the last page is read. Absent for the first page. */
  upTo?: Date;
}

const buildReadJob = (
  dueAt: Date,
  { purse: { name, account }, ...page }: JobData,
): NewJob<JobData> => ({
  kind: JOB_KIND,
  key: toAccountKey({ name, account }),
  lane: PROVIDER_LANE,
  dueAt,
  data: { purse: { name, ...(account && { account }) }, ...page },
  cause: { actorId: "system:billing" },
});

/**
 * Returns when the history of an account at the payment provider begins, and the building on which its general fees and
 * similar amounts are booked. Returns undefined if the account holds no building's money, such as a service provider's
 * account.
 */
async function findHistoryStart(
  tx: Tx<"billing">,
  { name, account: ref }: ProviderAccount,
) {
  if (ref !== undefined) {
    const account = await connectedAccounts(tx).findOne({
      ref,
      provider: name,
      kind: "building",
    });
    return account
      ? { buildingId: account._id, createdAt: account.createdAt }
      : undefined;
  }
  const ownAccountFilter = { "provider.account": null, "provider.name": name };
  return (
    (await payments(tx).findOne(ownAccountFilter, { sort: { _id: 1 } })) ?? undefined
  );
}

async function scheduleHistoryReading(
  tx: Tx<"billing">,
  providerAccount: ProviderAccount,
  dueAt: Date,
): Promise<boolean> {
  const start = await findHistoryStart(tx, providerAccount);
  if (!start) return false;
  await balanceHistories(tx).updateOne(
    { _id: toAccountKey(providerAccount) },
    {
      $set: { isWatched: true, movedAt: tx.now },
      $setOnInsert: {
        buildingId: start.buildingId,
        since: earlier(start.createdAt, OVERLAP_MS),
      },
    },
    { upsert: true },
  );
  await tx.reschedule(buildReadJob(dueAt, { purse: providerAccount }));
  return true;
}

/**
 * Starts the daily reading of the account's history. If the reading is already active, nothing is written, so that
 * concurrent payments don't conflict on the history document.
 */
export async function ensureDailyBalanceReading(
  tx: Tx<"billing">,
  providerAccount: ProviderAccount,
): Promise<void> {
  const history = await balanceHistories(tx).findOne({
    _id: toAccountKey(providerAccount),
  });
  if (!history?.isWatched)
    await scheduleHistoryReading(tx, providerAccount, later(tx.now, DAY_MS));
}

/**
 * Schedules an immediate reading of the account's history.
 * @returns false if the account holds no building's money, in which case nothing is scheduled
 */
export const readBalanceNow = (
  tx: Tx<"billing">,
  providerAccount: ProviderAccount,
): Promise<boolean> => scheduleHistoryReading(tx, providerAccount, tx.now);

const updateHistory = async (
  tx: Tx<"billing">,
  providerAccount: ProviderAccount,
  fields: Partial<BalanceHistoryDoc>,
): Promise<void> => {
  await balanceHistories(tx).updateOne(
    { _id: toAccountKey(providerAccount) },
    { $set: fields },
  );
};

export const readBalanceJob: JobKind<"billing", JobData> = {
  kind: JOB_KIND,
  run: async ({ data }, { store, deps }): Promise<Settle<"billing">> => {
    const { purse: providerAccount, after, upTo: bookedUntil = deps.clock() } = data;
    const history = await balanceHistories(store.db).findOne({
      _id: toAccountKey(providerAccount),
    });
    if (!history) return async () => {};
    const { buildingId, since } = history;
    const { items, next: nextCursor } = await deps
      .providerOf(providerAccount.name)
      .movements({ account: providerAccount.account, filter: { since }, after });
    // A payout can't be divided among the buildings until the provider lists the charges in it. If that list is still
    // `coming`, the history counts as read only up to the payout's time, so that the next reading sees the payout
    // again.
    const isPayoutIncomplete = ({ payout }: (typeof items)[number]) =>
      providerAccount.account === undefined && payout?.items === "coming";
    const completeUntil = new Date(
      Math.min(+bookedUntil, ...items.filter(isPayoutIncomplete).map(({ at }) => +at)),
    );
    const lastActivityAt = new Date(
      Math.max(+history.movedAt, ...items.map(({ at }) => +at)),
    );
    return async (tx) => {
      await bookMovements(tx, providerAccount, buildingId, items);
      await tx.schedule(
        ...items.flatMap((movement) =>
          isPayoutIncomplete(movement)
            ? []
            : buildPayoutJobs(providerAccount, buildingId, movement),
        ),
      );
      if (nextCursor !== undefined) {
        await updateHistory(tx, providerAccount, { movedAt: lastActivityAt });
        return tx.reschedule(
          buildReadJob(tx.now, {
            purse: providerAccount,
            after: nextCursor,
            upTo: completeUntil,
          }),
        );
      }
      const isWatched = later(lastActivityAt, STOP_AFTER_IDLE_MS) > tx.now;
      await updateHistory(tx, providerAccount, {
        movedAt: lastActivityAt,
        isWatched,
        since: earlier(completeUntil, OVERLAP_MS),
      });
      if (isWatched)
        await tx.reschedule(
          buildReadJob(later(tx.now, DAY_MS), { purse: providerAccount }),
        );
    };
  },
  retryAfter: retryUntilRefused.retryAfter,
  giveUp:
    ({ data }) =>
    (tx) =>
      updateHistory(tx, data.purse, { isWatched: false }),
};
