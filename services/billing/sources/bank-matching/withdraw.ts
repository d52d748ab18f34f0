/**
 * Withdraws an imported bank statement. Its transfers are deleted, unless another statement contains them too. The
 * ledger entries of the deleted transfers are reversed by new entries, because the ledger is append-only.
 */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { UNKNOWN_OVERLAPS_FILTER } from "../../documents/bank-files/earlier-readings.ts";
import { StatementWithdrawnError } from "../../documents/bank-files/errors.ts";
import type { StatementDoc, TransferDoc } from "../../documents/bank-files/model.ts";
import {
  lockBankAccount,
  statements,
  transfers,
} from "../../documents/bank-files/repository.ts";
import { undoPayoutArrival } from "../connected-accounts/on-statement.ts";
import { buildMatchJob } from "./match-job.ts";
import { saveDecisions } from "./save-decisions.ts";
import { TransferBooker } from "./transfer-booker.ts";
import { withdrawTransfer } from "./undo.ts";

const JOB_KIND = "withdraw-statement";
const BATCH_SIZE = 50;
const NOT_WITHDRAWN = { withdrawal: { $exists: false } };

interface WithdrawalJobData {
  statementId: string;
  buildingId: string;
}

/**
 * Marks a statement as withdrawn, and undoes the first batch of its transfers. A background job undoes the remaining
 * transfers.
 * @throws StatementWithdrawnError, WithdrawalRunningError
 */
export async function startWithdrawal(
  tx: Tx<"billing">,
  statement: StatementDoc,
  reason: string,
): Promise<void> {
  const { _id: statementId, buildingId, sha256 } = statement;
  if (statement.withdrawal) throw new StatementWithdrawnError();
  await lockBankAccount(tx, buildingId);
  await statements(tx).updateOne(
    { _id: statementId },
    {
      $set: {
        withdrawal: { at: tx.now, reason, isDone: false },
        sha256: `${sha256}/${statementId}`,
        updatedAt: tx.now,
      },
      // Delete the column assignments (`mapping`) that the manager gave for this file, so that later imports don't
      // reuse them. They may be the reason why the import was wrong.
      $unset: { mapping: "", uploadAgain: "" },
      $inc: { version: 1 },
    },
  );
  // A later statement may contain transfers that are now deleted. If that is unknown, it must be imported again.
  await statements(tx).updateMany(
    {
      buildingId,
      _id: { $gt: statementId },
      ...NOT_WITHDRAWN,
      ...UNKNOWN_OVERLAPS_FILTER,
    },
    { $set: { uploadAgain: true, updatedAt: tx.now }, $inc: { version: 1 } },
  );
  tx.publish("statement.withdrawn", { buildingId, statementId });
  await withdrawBatch(tx, { statementId, buildingId });
}

/**
 * Keeps the transfers that other statements contain too (`alsoIn`), by moving each to the first of those statements
 * that is not withdrawn.
 * @returns the transfers that no other statement contains, which the caller deletes
 */
async function moveToOtherStatements(
  tx: Tx<"billing">,
  batch: readonly TransferDoc[],
): Promise<TransferDoc[]> {
  const otherStatements = await statements(tx)
    .find(
      { _id: { $in: batch.flatMap(({ alsoIn = [] }) => alsoIn) }, ...NOT_WITHDRAWN },
      { projection: { _id: 1 } },
    )
    .toArray();
  const activeStatementIds = new Set(otherStatements.map(({ _id }) => _id));
  const transfersByNewStatement = Map.groupBy(batch, ({ alsoIn }) =>
    alsoIn?.find((id) => activeStatementIds.has(id)),
  );
  for (const [statementId, group] of transfersByNewStatement) {
    if (statementId === undefined) continue;
    await transfers(tx).updateMany(
      { _id: { $in: group.map(({ _id }) => _id) } },
      { $set: { statementId, updatedAt: tx.now }, $inc: { version: 1 } },
    );
    const creditCount = group.filter(({ amount }) => amount > 0).length;
    await statements(tx).updateOne(
      { _id: statementId },
      {
        $set: { updatedAt: tx.now },
        $inc: { fresh: creditCount, freshDebits: group.length - creditCount, version: 1 },
      },
    );
    if (group.some(({ status }) => status === "new"))
      await tx.reschedule(buildMatchJob(statementId));
  }
  return transfersByNewStatement.get(undefined) ?? [];
}

async function withdrawBatch(tx: Tx<"billing">, data: WithdrawalJobData): Promise<void> {
  const { statementId } = data;
  const batch = await transfers(tx)
    .find({ statementId }, { limit: BATCH_SIZE })
    .toArray();
  const transfersToDelete = await moveToOtherStatements(tx, batch);
  await statements(tx).updateMany(
    {
      _id: { $in: transfersToDelete.flatMap(({ rereadIn = [] }) => rereadIn) },
      ...NOT_WITHDRAWN,
    },
    { $set: { uploadAgain: true, updatedAt: tx.now }, $inc: { version: 1 } },
  );
  const booker = new TransferBooker(tx);
  booker.transfers.load(transfersToDelete);
  for (const transfer of transfersToDelete) {
    if (transfer.payoutId) await undoPayoutArrival(tx, transfer.payoutId, transfer);
    await withdrawTransfer(booker, transfer._id);
  }
  await saveDecisions(booker);
  const ids = transfersToDelete.map(({ _id }) => _id);
  await transfers(tx).deleteMany({ _id: { $in: ids } });
  const lastTransfer = batch[BATCH_SIZE - 1];
  if (lastTransfer)
    return tx.schedule({
      kind: JOB_KIND,
      key: `${statementId}/${lastTransfer._id}`,
      data,
    });
  await statements(tx).updateOne(
    { _id: statementId },
    { $set: { "withdrawal.isDone": true, updatedAt: tx.now }, $inc: { version: 1 } },
  );
}

export const finishWithdrawal: JobKind<"billing", WithdrawalJobData> = {
  kind: JOB_KIND,
  run:
    async ({ data }): Promise<Settle<"billing">> =>
    (tx) =>
      withdrawBatch(tx, data),
  ...untilDone,
};
