import type { Tx } from "#backbone";
import { NotFoundError, newId } from "#backbone/basics";
import { isWriteConflict } from "#backbone/support";
import { isManagerOf } from "#shared/actor";
import type { ParamsOf } from "#shared/contract";
import { implement } from "#shared/domain/implement";
import { KeyedQueue } from "#shared/flow/keyed-queue";
import { bank, payable } from "../../../books/ledger/accounts.ts";
import { credit, debit, postEntries } from "../../../books/ledger/postings.ts";
import { publishCorrection } from "../../../documents/basics/audit.ts";
import { findSettings } from "../../../documents/invoices/repository.ts";
import { toSeller } from "../../../documents/invoices/settings.ts";
import type { ProviderTransferDoc } from "../../connected-accounts/model.ts";
import { providerTransfers } from "../../connected-accounts/repository.ts";
import { loadDueEarnings, loadTransferFailures } from "../due.ts";
import {
  NothingToPayOutError,
  NotPayableByBankError,
  PayoutChangedError,
  PayoutRunBusyError,
} from "../errors.ts";
import { publishPayout } from "../events.ts";
import { computeNetEarning, type EarningDoc, viewEarning } from "../model.ts";
import { earnings, payoutRuns } from "../repository.ts";
import { newPayoutRun, type PayoutRunDoc, viewPayoutRun } from "../run.ts";
import { buildTransferJob } from "../send-transfer.ts";
import {
  findPayableByBank,
  groupByPayoutSource,
  loadPayoutAccounts,
  type PayoutSources,
} from "../sources.ts";

const buildingQueue = new KeyedQueue();

/**
 * Creates a payout run, a batch that pays the building's service providers their due earnings. Two concurrent requests
 * can't pay twice: they write the same earnings, so one transaction is retried and then finds nothing due. Within a
 * process, a building's requests are queued to avoid these retries.
 */
export const createPayoutRun = implement(
  "billing.createPayoutRun",
  async ({ params, actor, store }) => {
    const { id: buildingId } = params;
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    try {
      return await buildingQueue.run(buildingId, () =>
        store.inTransaction((tx) => executePayoutRun(tx, params)),
      );
    } catch (error) {
      throw isWriteConflict(error) ? new PayoutRunBusyError() : error;
    }
  },
);

/**
 * Loads the due earnings, and decides which are paid by bank and which through the payment provider. With `bankJobIds`,
 * only those jobs are paid, all by bank.
 * @throws NothingToPayOutError, NotPayableByBankError
 */
async function chooseSources(
  tx: Tx<"billing">,
  buildingId: string,
  bankJobIds: string[] | undefined,
): Promise<PayoutSources> {
  const dueEarnings = await loadDueEarnings(tx, buildingId, bankJobIds);
  if (!bankJobIds) {
    if (dueEarnings.length === 0) throw new NothingToPayOutError(0);
    return groupByPayoutSource(tx, dueEarnings);
  }
  const byBank = await findPayableByBank(
    tx,
    dueEarnings,
    await loadTransferFailures(tx, buildingId),
  );
  if (byBank.length < new Set(bankJobIds).size) throw new NotPayableByBankError();
  return { byBank, byTransfer: [] };
}

const describeJobs = (jobs: readonly { id: string; net: number }[]): string =>
  jobs
    .map(({ id, net }) => `${id}/${net}`)
    .sort()
    .join();

async function executePayoutRun(
  tx: Tx<"billing">,
  { id: buildingId, bankJobIds, previewed }: ParamsOf<"billing.createPayoutRun">,
) {
  const { byBank: dueEarnings, byTransfer } = await chooseSources(
    tx,
    buildingId,
    bankJobIds,
  );
  const accounts = await loadPayoutAccounts(tx, dueEarnings);
  const building = { buildingId, ...toSeller(await findSettings(tx, buildingId)) };
  const transferEarnings = byTransfer.map(({ earning }) => earning);
  const paidJobs = dueEarnings
    .filter(({ providerUserId }) => accounts.some(({ _id }) => _id === providerUserId))
    .concat(transferEarnings)
    .map((earning) => viewEarning(earning));
  if (previewed && describeJobs(previewed) !== describeJobs(paidJobs))
    throw new PayoutChangedError();
  const payoutRun = newPayoutRun(
    newId(),
    building,
    dueEarnings,
    accounts,
    tx.now,
    transferEarnings,
  );
  await payoutRuns(tx).insertOne(payoutRun);
  await bookBankPayouts(tx, payoutRun, dueEarnings);
  const transfers = await scheduleTransfers(tx, payoutRun, byTransfer);
  publishCorrection(tx, "providers_paid", payoutRun, {
    amount: payoutRun.amount + (payoutRun.transferred ?? 0),
    currency: payoutRun.currency,
  });
  return viewPayoutRun(payoutRun, transfers);
}

/**
 * Marks the earnings as paid out, and schedules for each a transfer to the service provider's account at the payment
 * provider. The ledger entry and the event follow only when that transfer has been made.
 */
async function scheduleTransfers(
  tx: Tx<"billing">,
  { _id: runId, buildingId, currency }: PayoutRunDoc,
  dueEarnings: PayoutSources["byTransfer"],
): Promise<ProviderTransferDoc[]> {
  if (dueEarnings.length === 0) return [];
  const transfers = dueEarnings.map(
    ({ earning, destination }): ProviderTransferDoc => ({
      _id: newId(),
      runId,
      jobId: earning._id,
      paymentId: earning.paymentId,
      providerId: earning.providerId,
      buildingId,
      destination,
      amount: computeNetEarning(earning),
      currency,
      status: "pending",
      failure: null,
      version: 1,
      createdAt: tx.now,
      updatedAt: tx.now,
    }),
  );
  await earnings(tx).updateMany(
    { _id: { $in: transfers.map(({ jobId }) => jobId) } },
    { $set: { status: "paid_out", runId, updatedAt: tx.now } },
  );
  await providerTransfers(tx).insertMany(transfers);
  await tx.schedule(...transfers.map(buildTransferJob));
  return transfers;
}

/**
 * Records the run's bank payouts, and publishes `payout.created` for each. Each job gets its own ledger entry, so that
 * its money can be traced.
 */
async function bookBankPayouts(
  tx: Tx<"billing">,
  { _id: runId, buildingId, currency, payouts }: PayoutRunDoc,
  dueEarnings: readonly EarningDoc[],
): Promise<void> {
  if (payouts.length === 0) return;
  const earningsById = new Map(dueEarnings.map((earning) => [earning._id, earning]));
  const paidIds = payouts.flatMap(({ jobIds }) => jobIds);
  await earnings(tx).updateMany(
    { _id: { $in: paidIds } },
    { $set: { status: "paid_out", runId, updatedAt: tx.now } },
  );
  await postEntries(
    tx,
    paidIds
      .flatMap((id) => earningsById.get(id) ?? [])
      .map((earning) => ({
        cause: `payout/${earning._id}`,
        lines: [
          debit(payable(earning.providerId), computeNetEarning(earning)),
          credit(bank(buildingId), computeNetEarning(earning)),
        ],
        currency,
        buildingId,
        subject: { type: "quote", id: earning.quoteId },
      })),
  );
  for (const payout of payouts)
    publishPayout(tx, { _id: runId, buildingId, currency }, payout);
}
