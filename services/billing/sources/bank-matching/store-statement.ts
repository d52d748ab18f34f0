/** Stores an imported bank statement with its new transfers, and schedules the job that matches and books them. */
import type { Tx } from "#backbone";
import { inChunks } from "#backbone/basics";
import type { TableReport } from "#shared/tables/schemas";
import type { Difference } from "../../documents/bank-files/chain.ts";
import { undoFalseDuplicates } from "../../documents/bank-files/day-parts.ts";
import { separateKnownTransfers } from "../../documents/bank-files/known-transfers.ts";
import type { StatementDoc, TransferDoc } from "../../documents/bank-files/model.ts";
import {
  lockBankAccount,
  statements,
  transfers,
} from "../../documents/bank-files/repository.ts";
import {
  linkSharedCopies,
  loadBuildingsWithSameIban,
} from "../../documents/bank-files/shared-account.ts";
import { findSettings } from "../../documents/invoices/repository.ts";
import { buildMatchJob } from "./match-job.ts";
import { checkBalanceContinuity } from "./reconcile.ts";

/**
 * Removes the sample cells from the description of a table's columns, so that they are not stored. They may come from
 * rows that are not imported.
 */
const withoutSamples = (table: TableReport): TableReport => ({
  ...table,
  columns: table.columns.map(({ samples: _, ...column }) => column),
});

/**
 * Stores a parsed statement and those of its transfers that were not imported before. A dry run returns the same result
 * without storing the statement.
 * @param fileTransfers all transfers in the file
 * @throws OtherFormError, WithdrawalRunningError
 */
export async function storeStatement(
  tx: Tx<"billing">,
  parsedStatement: Omit<StatementDoc, "fresh" | "version" | "updatedAt">,
  fileTransfers: readonly TransferDoc[],
  dryRun = false,
): Promise<{ statement: StatementDoc; fresh: TransferDoc[]; warnings: Difference[] }> {
  const { buildingId, sha256 } = parsedStatement;
  const firstDay = (await lockBankAccount(tx, buildingId))?.opening?.day ?? "";
  const existingStatement = await statements(tx).findOne({ buildingId, sha256 });
  if (existingStatement && !existingStatement.uploadAgain)
    return {
      statement: { ...existingStatement, fresh: 0, freshDebits: 0 },
      fresh: [],
      warnings: [],
    };
  const includedTransfers = fileTransfers.filter(({ day }) => day >= firstDay);
  const {
    fresh: newTransfers,
    knownKeys,
    misreadKeys,
  } = await separateKnownTransfers(tx, parsedStatement, includedTransfers);
  const newDebitCount = newTransfers.filter(({ amount }) => amount < 0).length;
  const statementId = (existingStatement ?? parsedStatement)._id;
  const statement: StatementDoc = {
    ...parsedStatement,
    _id: statementId,
    fresh: newTransfers.length - newDebitCount,
    freshDebits: newDebitCount,
    ...(includedTransfers.length < fileTransfers.length && {
      beforeFirstDay: fileTransfers.length - includedTransfers.length,
    }),
    marksOverlaps: true,
    version: (existingStatement?.version ?? 0) + 1,
    updatedAt: tx.now,
  };
  const warnings = await checkBalanceContinuity(tx, statement, newTransfers);
  if (dryRun) return { statement, fresh: newTransfers, warnings };
  if (statement.table) statement.table = withoutSamples(statement.table);
  if (existingStatement) await statements(tx).deleteOne({ _id: statementId });
  await statements(tx).insertOne(statement);
  const otherBuildings = await loadBuildingsWithSameIban(
    tx,
    await findSettings(tx, buildingId),
  );
  for await (const chunk of inChunks(
    await linkSharedCopies(tx, otherBuildings, statement, newTransfers),
  ))
    await transfers(tx).insertMany(
      chunk.map((transfer) => ({ ...transfer, statementId })),
    );
  for (const [field, transferKeys] of Object.entries({
    alsoIn: knownKeys,
    rereadIn: misreadKeys,
  }))
    for await (const keys of inChunks(transferKeys))
      await transfers(tx).updateMany(
        { buildingId, key: { $in: keys } },
        { $addToSet: { [field]: statementId } },
      );
  await undoFalseDuplicates(tx, statement);
  if (newTransfers.length > 0) await tx.reschedule(buildMatchJob(statementId));
  return { statement, fresh: newTransfers, warnings };
}
