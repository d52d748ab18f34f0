/**
 * Rejects a bank file whose days were already imported in another format. Each format describes a payment differently,
 * so a duplicate would not be recognised and would be booked twice.
 */
import type { Filter } from "mongodb";
import type { Tx } from "#backbone";
import { OtherFormError } from "./errors.ts";
import type { StatementDoc, TransferDoc } from "./model.ts";
import { statements, transfers } from "./repository.ts";
import { hasFewerColumns, LAYOUT_PREFIX } from "./table/layout.ts";

const formatHeadings = ({ table }: Pick<StatementDoc, "table">): string =>
  (table?.columns ?? [])
    .map(({ heading, readAs }) => (readAs === "day" ? `day:${heading}` : heading))
    .filter(Boolean)
    .join();

const findKindHeading = ({ table }: Pick<StatementDoc, "table">): string | undefined =>
  table?.columns.find(({ readAs }) => readAs === "kind")?.heading;

/** The ids of the statements that were read from the same kind of table, but with other keys. */
export interface EarlierReadings {
  /** The payer and the text came from other columns. */
  misread: Set<string>;
  /** The columns were the same, but a part of the text may be missing. */
  shortened: Set<string>;
  /** Some of the columns were not read. */
  narrower: Set<string>;
}

type ReadTable = Pick<StatementDoc, "layout" | "table">;

/** Returns how a stored table was read compared with a new one, or undefined if it is another kind of table. */
function classifyReading(
  stored: ReadTable,
  statement: ReadTable,
): keyof EarlierReadings | undefined {
  if (stored.layout?.startsWith(LAYOUT_PREFIX))
    return hasFewerColumns(stored.table, statement.table) ? "narrower" : undefined;
  if (
    LAYOUT_PREFIX + stored.layout === statement.layout &&
    findKindHeading(stored) === findKindHeading(statement)
  )
    return "shortened";
  return formatHeadings(stored) === formatHeadings(statement) ? "misread" : undefined;
}

/**
 * Checks that no day of the new transfers was already imported in another file format. A table (CSV or .xlsx) whose
 * columns are assigned differently counts as another format. The exceptions are the tables that an earlier
 * release has read differently, or that were read with fewer columns, which are returned.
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
  // Match the stored transfers whose file format (`form`) differs from the new file's. Transfers from earlier releases
  // have no `form` but came from CAMT, so they must not conflict with a new CAMT file.
  const conflictFilters: Filter<TransferDoc>[] = [
    { form: form === "camt" ? { $in: ["mt940", "csv"] } : { $ne: form } },
  ];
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
