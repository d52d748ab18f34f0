/**
 * Rejects a bank file whose days were already imported in another format. Each format describes a payment differently,
 * so a duplicate would not be recognised and would be booked twice.
 */
import type { Filter } from "mongodb";
import type { Tx } from "#backbone";
import { OtherFormError } from "./errors.ts";
import type { StatementDoc, TransferDoc } from "./model.ts";
import { statements, transfers } from "./repository.ts";

const formatHeadings = ({ table }: Pick<StatementDoc, "table">): string =>
  (table?.columns ?? [])
    .map(({ heading, readAs }) => (readAs === "day" ? `day:${heading}` : heading))
    .filter(Boolean)
    .join();

/**
 * Checks that no day of the new transfers was already imported in another file format. A table (CSV or .xlsx) whose
 * columns are assigned differently counts as another format. One exception is allowed: a stored table with the same
 * headings, whose columns an earlier release misread.
 * @returns the ids of those misread statements
 * @throws OtherFormError
 */
export async function checkSameFormat(
  tx: Tx<"billing">,
  statement: Pick<StatementDoc, "buildingId" | "layout" | "table">,
  newTransfers: readonly TransferDoc[],
): Promise<Set<string>> {
  const { buildingId, layout } = statement;
  const misreadStatementIds = new Set<string>();
  const form = newTransfers[0]?.form;
  if (!form) return misreadStatementIds;
  // Match the stored transfers whose file format (`form`) differs from the new file's. Transfers from earlier releases
  // have no `form` but came from CAMT, so they must not conflict with a new CAMT file.
  const conflictFilters: Filter<TransferDoc>[] = [
    { form: form === "camt" ? { $in: ["mt940", "csv"] } : { $ne: form } },
  ];
  if (layout !== undefined) {
    const otherLayoutStatements = await statements(tx)
      .find(
        { buildingId, layout: { $exists: true, $ne: layout } },
        { projection: { table: 1, marksOverlaps: 1 } },
      )
      .toArray();
    for (const storedStatement of otherLayoutStatements)
      if (
        !storedStatement.marksOverlaps &&
        formatHeadings(storedStatement) === formatHeadings(statement)
      )
        misreadStatementIds.add(storedStatement._id);
    conflictFilters.push({
      statementId: {
        $in: otherLayoutStatements.flatMap(({ _id }) =>
          misreadStatementIds.has(_id) ? [] : _id,
        ),
      },
    });
  }
  const days = [...new Set(newTransfers.map(({ day }) => day))];
  const conflictingTransfer = await transfers(tx).findOne({
    buildingId,
    day: { $in: days },
    $or: conflictFilters,
  });
  if (conflictingTransfer) throw new OtherFormError(conflictingTransfer.day);
  return misreadStatementIds;
}
