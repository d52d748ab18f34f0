/** Stores what was read from a file, and has its new transfers booked. */
import type { Tx } from "#backbone";
import { inPieces } from "#backbone/basics";
import type { TableReport } from "#shared/tables/schemas";
import type { Difference } from "../bank-files/chain.ts";
import { separateParts } from "../bank-files/day-parts.ts";
import { separateKnown } from "../bank-files/known.ts";
import type { StatementDoc, TransferDoc } from "../bank-files/model.ts";
import { lockBankAccount, statements, transfers } from "../bank-files/repository.ts";
import { linkEntries, loadNeighbours } from "../bank-files/shared-account.ts";
import { findSettings } from "../invoices/repository.ts";
import { matchJob } from "./match-job.ts";
import { checkChain } from "./reconcile.ts";

/** They may be cells of debits, of which nothing is kept. */
const withoutSamples = (table: TableReport): TableReport => ({
  ...table,
  columns: table.columns.map(({ samples: _, ...column }) => column),
});

/** @param all the file's transfers @throws OtherFormError, WithdrawalRunningError */
export async function storeStatement(
  tx: Tx<"billing">,
  read: Omit<StatementDoc, "fresh" | "version" | "updatedAt">,
  all: readonly TransferDoc[],
  dryRun = false,
): Promise<{ statement: StatementDoc; fresh: TransferDoc[]; warnings: Difference[] }> {
  const { buildingId, sha256 } = read;
  const firstDay = (await lockBankAccount(tx, buildingId))?.opening?.day ?? "";
  const same = await statements(tx).findOne({ buildingId, sha256 });
  if (same && !same.uploadAgain)
    return { statement: { ...same, fresh: 0, freshDebits: 0 }, fresh: [], warnings: [] };
  const counted = all.filter(({ day }) => day >= firstDay);
  const { fresh, knownKeys, misreadKeys } = await separateKnown(tx, read, counted);
  const freshDebits = fresh.filter(({ amount }) => amount < 0).length;
  const statementId = (same ?? read)._id;
  const statement: StatementDoc = {
    ...read,
    _id: statementId,
    fresh: fresh.length - freshDebits,
    freshDebits,
    ...(counted.length < all.length && { beforeFirstDay: all.length - counted.length }),
    marksOverlaps: true,
    version: (same?.version ?? 0) + 1,
    updatedAt: tx.now,
  };
  const warnings = await checkChain(tx, statement, fresh);
  if (dryRun) return { statement, fresh, warnings };
  if (statement.table) statement.table = withoutSamples(statement.table);
  if (same) await statements(tx).deleteOne({ _id: statementId });
  await statements(tx).insertOne(statement);
  const neighbours = await loadNeighbours(tx, await findSettings(tx, buildingId));
  for await (const some of inPieces(await linkEntries(tx, neighbours, fresh)))
    await transfers(tx).insertMany(some.map((one) => ({ ...one, statementId })));
  for (const [field, known] of Object.entries({
    alsoIn: knownKeys,
    rereadIn: misreadKeys,
  }))
    for await (const keys of inPieces(known))
      await transfers(tx).updateMany(
        { buildingId, key: { $in: keys } },
        { $addToSet: { [field]: statementId } },
      );
  await separateParts(tx, statement);
  if (fresh.length > 0) await tx.reschedule(matchJob(statementId));
  return { statement, fresh, warnings };
}
