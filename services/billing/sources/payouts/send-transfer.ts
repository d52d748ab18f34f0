/**
 * The background job that transfers a marketplace job's earning from the customer's payment to the service provider's
 * connected account.
 */

import { type JobKind, type NewJob, type Settle, type Tx, untilDone } from "#backbone";
import { payable } from "../../books/ledger/accounts.ts";
import { buildCardEntry, getClearingAccount } from "../../books/ledger/card-entries.ts";
import { credit, debit, postEntry } from "../../books/ledger/postings.ts";
import {
  isKeyForbidden,
  isUnknownAtProvider,
  ProviderRefusedError,
} from "../../documents/card-payments/errors.ts";
import { PROVIDER_LANE } from "../../documents/card-payments/poll-job.ts";
import { payments } from "../../documents/card-payments/repository.ts";
import type { ProviderTransferDoc } from "../connected-accounts/model.ts";
import { providerTransfers } from "../connected-accounts/repository.ts";
import { publishPayout } from "./events.ts";
import { earnings, payoutRuns } from "./repository.ts";

const JOB_KIND = "send-transfer";

interface JobData {
  transferId: string;
}

export const buildTransferJob = ({ _id }: ProviderTransferDoc): NewJob<JobData> => ({
  kind: JOB_KIND,
  key: _id,
  lane: PROVIDER_LANE,
  data: { transferId: _id },
  hasNewKey: true,
});

const finishTransfer = (tx: Tx<"billing">, _id: string, failure: string | null) =>
  providerTransfers(tx).updateOne(
    { _id },
    {
      $set: {
        status: failure === null ? "succeeded" : "failed",
        failure,
        updatedAt: tx.now,
      },
      $inc: { version: 1 },
    },
  );

export const sendTransferJob: JobKind<"billing", JobData> = {
  kind: JOB_KIND,
  run: async (
    { data: { transferId }, attempts, lastError },
    { store: { db }, deps },
  ): Promise<Settle<"billing">> => {
    const transfer = await providerTransfers(db).findOne({
      _id: transferId,
      status: "pending",
    });
    const payment = transfer && (await payments(db).findOne({ _id: transfer.paymentId }));
    if (!payment?.provider || !transfer) return async () => {};
    const providerAccount = payment.provider;
    const { runId, jobId, providerId, buildingId, destination, amount, currency } =
      transfer;
    const outcome = await deps
      .providerOf(providerAccount.name)
      .transfer({
        transferId,
        paymentRef: providerAccount.ref,
        destination,
        amount,
        currency,
      })
      .catch((error: unknown) => {
        // If the API key lacks a permission, or the payment provider can't find the payment or the account, billing
        // can't see whether an earlier attempt has sent the money. So on a retry, the error is rethrown instead of
        // marking the transfer as failed, because a failed transfer would be paid out again.
        const isRetry = attempts > 1 || lastError !== null;
        const isRejected =
          isKeyForbidden(error) || isUnknownAtProvider(error)
            ? !isRetry
            : error instanceof ProviderRefusedError;
        if (isRejected) return { failure: (error as Error).message };
        throw error;
      });
    return async (tx) => {
      // Increment the version of the payout run (the batch that contains this transfer). Its API response includes the
      // status of its transfers, so clients that compare versions must see a change.
      await payoutRuns(tx).updateOne(
        { _id: runId },
        { $set: { updatedAt: tx.now }, $inc: { version: 1 } },
      );
      if ("failure" in outcome) {
        await finishTransfer(tx, transferId, outcome.failure);
        await earnings(tx).updateOne(
          { _id: jobId, status: "paid_out" },
          { $set: { status: "payable", runId: null, updatedAt: tx.now } },
        );
        // The provider has got nothing, so a refund since the payout run has left no debt.
        await earnings(tx).updateOne({ _id: jobId }, { $unset: { overpaid: "" } });
        return;
      }
      await finishTransfer(tx, transferId, null);
      const lines = [
        debit(payable(providerId), amount),
        credit(getClearingAccount(providerAccount), amount),
      ];
      await postEntry(tx, buildCardEntry(payment, `payout/${jobId}`, lines, outcome.at));
      const earning = await earnings(tx).findOne({ _id: jobId });
      const providerUserId = earning?.providerUserId ?? null;
      const payout = { providerId, providerUserId, amount, jobIds: [jobId] };
      publishPayout(tx, { _id: runId, buildingId, currency }, payout);
    };
  },
  ...untilDone,
};
