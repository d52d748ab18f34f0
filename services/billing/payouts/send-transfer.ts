/** Pays a job's earning to its provider's connected account, from the customer's payment. */
import { type JobKind, type NewJob, type Settle, type Tx, untilDone } from "#backbone";
import { isUnknownThere, ProviderRefusedError } from "../card-payments/errors.ts";
import { PROVIDER_LANE } from "../card-payments/look.ts";
import { payments } from "../card-payments/repository.ts";
import type { ProviderTransferDoc } from "../connected-accounts/model.ts";
import { providerTransfers } from "../connected-accounts/repository.ts";
import { payable } from "../ledger/accounts.ts";
import { buildCardEntry, getClearingAccount } from "../ledger/card-entries.ts";
import { credit, debit, postEntry } from "../ledger/postings.ts";
import { earnings, runs } from "./repository.ts";

const KIND = "send-transfer";

interface Data {
  transferId: string;
}

export const transferJob = ({ _id }: ProviderTransferDoc): NewJob<Data> => ({
  kind: KIND,
  key: _id,
  lane: PROVIDER_LANE,
  data: { transferId: _id },
  hasNewKey: true,
});

const end = (tx: Tx<"billing">, _id: string, failure: string | null) =>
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

export const sendTransfer: JobKind<"billing", Data> = {
  kind: KIND,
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
    const purse = payment.provider;
    const { runId, jobId, providerId, buildingId, destination, amount, currency } =
      transfer;
    const sent = await deps
      .providerOf(purse.name)
      .transfer({ transferId, paymentRef: purse.ref, destination, amount, currency })
      .catch((error: unknown) => {
        // A payment provider that no longer finds the payment or the account can't say whether an earlier attempt has
        // sent the money. The transfer then stays pending, so that nobody pays the job a second time.
        const mayBeSent = (attempts > 1 || lastError !== null) && isUnknownThere(error);
        if (error instanceof ProviderRefusedError && !mayBeSent)
          return { failure: error.message };
        throw error;
      });
    return async (tx) => {
      // The run shows the status of its transfers, so clients that ask for changed runs must get it again.
      await runs(tx).updateOne(
        { _id: runId },
        { $set: { updatedAt: tx.now }, $inc: { version: 1 } },
      );
      if ("failure" in sent) {
        await end(tx, transferId, sent.failure);
        await earnings(tx).updateOne(
          { _id: jobId, status: "paid_out" },
          { $set: { status: "payable", runId: null, updatedAt: tx.now } },
        );
        return;
      }
      await end(tx, transferId, null);
      const lines = [
        debit(payable(providerId), amount),
        credit(getClearingAccount(purse), amount),
      ];
      await postEntry(tx, buildCardEntry(payment, `payout/${jobId}`, lines, sent.at));
      const userId = (await earnings(tx).findOne({ _id: jobId }))?.providerUserId ?? null;
      const told = { runId, providerId, userId, buildingId, amount, currency, jobs: 1 };
      tx.publish("payout.created", told, { aggregateId: runId });
    };
  },
  ...untilDone,
};
