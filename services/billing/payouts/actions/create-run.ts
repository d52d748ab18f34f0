import type { Tx } from "#backbone";
import { NotFoundError, newId } from "#backbone/basics";
import { isWriteConflict } from "#backbone/support";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { Serial } from "#shared/flow/serial";
import { publishCorrection } from "../../basics/audit.ts";
import type { ProviderTransferDoc } from "../../connected-accounts/model.ts";
import { providerTransfers } from "../../connected-accounts/repository.ts";
import { findSettings } from "../../invoices/repository.ts";
import { toSeller } from "../../invoices/settings.ts";
import { bank, payable } from "../../ledger/accounts.ts";
import { credit, debit, postEntry } from "../../ledger/postings.ts";
import { loadDue, loadRejections } from "../due.ts";
import {
  NothingToPayOutError,
  NotPayableByBankError,
  PayoutRunBusyError,
} from "../errors.ts";
import { type EarningDoc, netOf, viewEarning } from "../model.ts";
import { accounts, earnings, runs } from "../repository.ts";
import { type AccountDoc, newRun, type Payout, type RunDoc, viewRun } from "../run.ts";
import { transferJob } from "../send-transfer.ts";
import { bySource, type Sources } from "../sources.ts";

const serial = new Serial();

/**
 * Concurrent runs pay everybody once: both write the same earnings, so one retries and finds none. Within a process,
 * runs are serialized to avoid those retries.
 */
export const createPayoutRun = implement(
  "billing.createPayoutRun",
  async ({ params, actor, store }) => {
    const { id: buildingId, bankJobIds } = params;
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    try {
      return await serial.run(buildingId, () =>
        store.inTransaction((tx) => payAll(tx, buildingId, bankJobIds)),
      );
    } catch (error) {
      throw isWriteConflict(error) ? new PayoutRunBusyError() : error;
    }
  },
);

export const previewPayoutRun = implement(
  "billing.previewPayoutRun",
  ({ params: { id }, actor, store }) => {
    if (!isManagerOf(actor, id)) throw new NotFoundError("The building");
    return store.inTransaction(async (tx) => {
      const due = await loadDue(tx, id);
      const { byBank, byTransfer } = await bySource(tx, due);
      const accounts = await loadAccounts(tx, byBank);
      const rejections = await loadRejections(tx, id);
      const payableByBank = await findPayableByBank(tx, due, rejections);
      const chooseWay = (
        one: EarningDoc,
      ): "provider" | "bank" | "no_account" | "held" => {
        if (byTransfer.some(({ earning }) => earning === one)) return "provider";
        if (!byBank.includes(one)) return "held";
        return accounts.some(({ _id }) => _id === one.providerUserId)
          ? "bank"
          : "no_account";
      };
      return {
        items: due.map((one) => ({
          ...viewEarning(one),
          providerId: one.providerId,
          way: chooseWay(one),
          ...(rejections.has(one._id) && {
            transferFailure: rejections.get(one._id) ?? "",
            canPayByBank: payableByBank.includes(one),
          }),
        })),
      };
    });
  },
);

const loadAccounts = (
  tx: Tx<"billing">,
  due: readonly EarningDoc[],
): Promise<AccountDoc[]> =>
  accounts(tx)
    .find({ _id: { $in: due.flatMap(({ providerUserId }) => providerUserId ?? []) } })
    .toArray();

/** Returns the due earnings that a manager may pay by bank, because the payment provider has rejected their transfer. */
async function findPayableByBank(
  tx: Tx<"billing">,
  due: readonly EarningDoc[],
  rejections: ReadonlyMap<string, string>,
): Promise<EarningDoc[]> {
  const rejected = due.filter(({ _id }) => rejections.has(_id));
  const { byBank } = await bySource(tx, rejected, { avoidsTransfers: true });
  const userIds = (await loadAccounts(tx, byBank)).map(({ _id }) => _id);
  return byBank.filter(({ providerUserId }) => userIds.includes(providerUserId ?? ""));
}

/** @throws NothingToPayOutError, NotPayableByBankError */
async function chooseSources(
  tx: Tx<"billing">,
  buildingId: string,
  bankJobIds: string[] | undefined,
): Promise<Sources> {
  const due = await loadDue(tx, buildingId, bankJobIds);
  if (!bankJobIds) {
    if (due.length === 0) throw new NothingToPayOutError(0);
    return bySource(tx, due);
  }
  const byBank = await findPayableByBank(tx, due, await loadRejections(tx, buildingId));
  if (byBank.length < new Set(bankJobIds).size) throw new NotPayableByBankError();
  return { byBank, byTransfer: [] };
}

async function payAll(tx: Tx<"billing">, buildingId: string, bankJobIds?: string[]) {
  const { byBank: due, byTransfer } = await chooseSources(tx, buildingId, bankJobIds);
  const accounts = await loadAccounts(tx, due);
  const house = { buildingId, ...toSeller(await findSettings(tx, buildingId)) };
  const sent = byTransfer.map(({ earning }) => earning);
  const run = newRun(newId(), house, due, accounts, tx.now, sent);
  await runs(tx).insertOne(run);
  for (const payout of run.payouts) await pay(tx, run, payout, due);
  const transfers = await transfer(tx, run, byTransfer);
  publishCorrection(tx, "providers_paid", run, {
    amount: run.amount + (run.transferred ?? 0),
    currency: run.currency,
  });
  return viewRun(run, transfers);
}

/** Each transfer is posted and announced once the payment provider has made it. */
async function transfer(
  tx: Tx<"billing">,
  { _id: runId, buildingId, currency }: RunDoc,
  due: Sources["byTransfer"],
): Promise<ProviderTransferDoc[]> {
  if (due.length === 0) return [];
  const transfers = due.map(
    ({ earning, destination }): ProviderTransferDoc => ({
      _id: newId(),
      runId,
      jobId: earning._id,
      paymentId: earning.paymentId,
      providerId: earning.providerId,
      buildingId,
      destination,
      amount: netOf(earning),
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
  await tx.schedule(...transfers.map(transferJob));
  return transfers;
}

/** Posts one entry per job, so that each stays traceable. */
async function pay(
  tx: Tx<"billing">,
  run: RunDoc,
  payout: Payout,
  due: readonly EarningDoc[],
): Promise<void> {
  const { _id: runId, buildingId, currency } = run;
  const { providerId, providerUserId: userId, amount, jobIds } = payout;
  const paid = { status: "paid_out" as const, runId, updatedAt: tx.now };
  await earnings(tx).updateMany({ _id: { $in: jobIds } }, { $set: paid });
  for (const earning of due.filter(({ _id }) => jobIds.includes(_id))) {
    const lines = [
      debit(payable(providerId), netOf(earning)),
      credit(bank(buildingId), netOf(earning)),
    ];
    const subject = { type: "quote" as const, id: earning.quoteId };
    await postEntry(tx, {
      cause: `payout/${earning._id}`,
      lines,
      currency,
      buildingId,
      subject,
    });
  }
  const told = {
    runId,
    providerId,
    userId,
    buildingId,
    amount,
    currency,
    jobs: jobIds.length,
  };
  tx.publish("payout.created", told, { aggregateId: runId });
}
