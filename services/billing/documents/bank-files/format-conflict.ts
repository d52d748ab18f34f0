/**
 * Rejects a bank file whose days were already imported in another format. Each format describes a payment differently,
 * so a duplicate would not be recognised and would be booked twice.
 */
import type { Filter } from "mongodb";
import type { Tx } from "#backbone";
import { classifyReading, type EarlierReadings } from "./earlier-readings.ts";
import { OtherFormError } from "./errors.ts";
import type { StatementDoc, TransferDoc } from "./model.ts";
import { statements, transfers } from "./repository.ts";

/**
 * Checks that no day of the new transfers was already imported in another file format. A table (CSV or .xlsx) whose
 * columns are assigned differently counts as another format. The exceptions are earlier readings of the same
 * kind of table, which are returned.
 * @throws OtherFormError
 */
export async function checkSameFormat(
  tx: Tx<"billing">,
  statement: Pick<StatementDoc, "buildingId" | "layout" | "table">,
  newTransfers: readonly TransferDoc[],
): Promise<EarlierReadings> {
  const { buildingId, layout } = statement;
  const earlierReadings: EarlierReadings = {
    misread: new Set(),
    shortened: new Set(),
    narrower: new Set(),
  };
  const form = newTransfers[0]?.form;
  if (!form) return earlierReadings;
  const conflictFilters: Filter<TransferDoc>[] = [{ form: { $ne: form } }];
  if (layout !== undefined) {
    const otherLayoutStatements = await statements(tx)
      .find(
        { buildingId, layout: { $exists: true, $ne: layout } },
        { projection: { table: 1, layout: 1 } },
      )
      .toArray();
    const conflictingIds: string[] = [];
    for (const stored of otherLayoutStatements) {
      const reading = classifyReading(stored, statement);
      if (reading) earlierReadings[reading].add(stored._id);
      else conflictingIds.push(stored._id);
    }
    conflictFilters.push({ statementId: { $in: conflictingIds } });
  }
  const days = [...new Set(newTransfers.map(({ day }) => day))];
  const conflictingTransfer = await transfers(tx).findOne({
    buildingId,
    day: { $in: days },
    $or: conflictFilters,
  });
  if (conflictingTransfer) throw new OtherFormError(conflictingTransfer.day);
  return earlierReadings;
}
