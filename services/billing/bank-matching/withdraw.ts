/** Takes a statement out of the books. The ledger keeps its entries beside their reversals; its transfers are deleted. */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { StatementWithdrawnError } from "../bank-files/errors.ts";
import type { StatementDoc, TransferDoc } from "../bank-files/model.ts";
import { lockBankAccount, statements, transfers } from "../bank-files/repository.ts";
import { releasePayout } from "../connected-accounts/on-statement.ts";
import { Desk } from "./desk.ts";
import { matchJob } from "./match-job.ts";

const KIND = "withdraw-statement";
const BATCH = 50;
const STANDING = { withdrawal: { $exists: false } };

interface Data {
  statementId: string;
  buildingId: string;
}

/** Undoes the first batch at once, and the others in the background. @throws StatementWithdrawnError, WithdrawalRunningError */
export async function withdraw(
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
      // The mapping of its columns may have been the mistake.
      $unset: { mapping: "", uploadAgain: "" },
      $inc: { version: 1 },
    },
  );
  // Earlier releases did not note which entries a file shared with the files before it.
  await statements(tx).updateMany(
    {
      buildingId,
      _id: { $gt: statementId },
      ...STANDING,
      marksOverlaps: { $exists: false },
      $expr: {
        $or: [
          { $lt: ["$fresh", "$transfers"] },
          { $lt: [{ $ifNull: ["$freshDebits", "$debits"] }, "$debits"] },
        ],
      },
    },
    { $set: { uploadAgain: true, updatedAt: tx.now }, $inc: { version: 1 } },
  );
  tx.publish("statement.withdrawn", { buildingId, statementId });
  await withdrawBatch(tx, { statementId, buildingId });
}

/** Moves transfers to the first other statement that has them. @returns those that no other has */
async function handOver(
  tx: Tx<"billing">,
  all: readonly TransferDoc[],
): Promise<TransferDoc[]> {
  const others = await statements(tx)
    .find(
      { _id: { $in: all.flatMap(({ alsoIn = [] }) => alsoIn) }, ...STANDING },
      { projection: { _id: 1 } },
    )
    .toArray();
  const standing = new Set(others.map(({ _id }) => _id));
  const groups = Map.groupBy(all, ({ alsoIn }) => alsoIn?.find((id) => standing.has(id)));
  for (const [statementId, some] of groups) {
    if (statementId === undefined) continue;
    await transfers(tx).updateMany(
      { _id: { $in: some.map(({ _id }) => _id) } },
      { $set: { statementId, updatedAt: tx.now }, $inc: { version: 1 } },
    );
    const fresh = some.filter(({ amount }) => amount > 0).length;
    await statements(tx).updateOne(
      { _id: statementId },
      {
        $set: { updatedAt: tx.now },
        $inc: { fresh, freshDebits: some.length - fresh, version: 1 },
      },
    );
    if (some.some(({ status }) => status === "new"))
      await tx.reschedule(matchJob(statementId));
  }
  return groups.get(undefined) ?? [];
}

async function withdrawBatch(tx: Tx<"billing">, data: Data): Promise<void> {
  const { statementId } = data;
  const batch = await transfers(tx).find({ statementId }, { limit: BATCH }).toArray();
  const own = await handOver(tx, batch);
  await statements(tx).updateMany(
    { _id: { $in: own.flatMap(({ rereadIn = [] }) => rereadIn) }, ...STANDING },
    { $set: { uploadAgain: true, updatedAt: tx.now }, $inc: { version: 1 } },
  );
  const desk = new Desk(tx);
  desk.transfers.load(own);
  for (const transfer of own) {
    if (transfer.payoutId) await releasePayout(tx, transfer.payoutId, transfer);
    await desk.withdraw(transfer._id);
  }
  await desk.close();
  const ids = own.map(({ _id }) => _id);
  await transfers(tx).deleteMany({ _id: { $in: ids } });
  const last = batch[BATCH - 1];
  if (last) return tx.schedule({ kind: KIND, key: `${statementId}/${last._id}`, data });
  await statements(tx).updateOne(
    { _id: statementId },
    { $set: { "withdrawal.isDone": true, updatedAt: tx.now }, $inc: { version: 1 } },
  );
}

export const finishWithdrawal: JobKind<"billing", Data> = {
  kind: KIND,
  run:
    async ({ data }): Promise<Settle<"billing">> =>
    (tx) =>
      withdrawBatch(tx, data),
  ...untilDone,
};
