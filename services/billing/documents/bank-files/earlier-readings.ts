/**
 * Recognises the payments of a table that is stored with other keys, so that they are not booked twice. Releases up to
 * 1.9.0 read less of a payment's text from the same columns, or chose other columns. The keys can't be converted,
 * because the files are not kept. The functions are pure.
 */
import type { Filter } from "mongodb";
import {
  findDuplicatesByAmount,
  findDuplicatesByCommonColumns,
  findDuplicatesByExcerpt,
} from "./duplicates.ts";
import { OtherFormError } from "./errors.ts";
import type { StatementDoc, TransferDoc } from "./model.ts";
import { hasFewerColumns, LAYOUT_PREFIX } from "./table/layout.ts";

/** Matches the statements that have skipped duplicates without recording which ones, as release 1.0.0 did. */
export const UNKNOWN_OVERLAPS_FILTER: Filter<StatementDoc> = {
  marksOverlaps: { $exists: false },
  $expr: {
    $or: [
      { $lt: ["$fresh", "$transfers"] },
      { $lt: [{ $ifNull: ["$freshDebits", "$debits"] }, "$debits"] },
    ],
  },
};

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
export function classifyReading(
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

/** Returns whether less may have been read of a stored table's payments than of the same payments in a new table. */
export const mayBeIncomplete = (
  stored: ReadTable,
  table: StatementDoc["table"],
): boolean =>
  !stored.layout?.startsWith(LAYOUT_PREFIX) || hasFewerColumns(stored.table, table);

/**
 * Pairs new transfers with the stored transfers that were read differently, and adds their keys to
 * `pairedKeys`. Returns the keys of those stored transfers that the file contains.
 * @throws OtherFormError if it is unclear which payments of a day are already booked
 */
export async function pairEarlierReadings(
  newTransfers: readonly TransferDoc[],
  storedTransfers: readonly TransferDoc[],
  { shortened, narrower, misread }: EarlierReadings,
  pairedKeys: Set<string>,
): Promise<Set<string>> {
  const isUnpaired = ({ key }: TransferDoc): boolean => !pairedKeys.has(key);
  const misreadKeys = new Set<string>();
  for (const [statementIds, findPairs] of [
    [shortened, findDuplicatesByExcerpt],
    [narrower, findDuplicatesByCommonColumns],
    [misread, findDuplicatesByAmount],
  ] as const) {
    const candidates = storedTransfers.filter(({ statementId }) =>
      statementIds.has(statementId),
    );
    const pairs = await findPairs(
      newTransfers.filter(isUnpaired),
      candidates.filter(isUnpaired),
    );
    for (const [key] of pairs) pairedKeys.add(key);
    // If a stored transfer fits a second payment of the file too, nobody knows which of the two is still to be booked.
    const secondPairs = await findPairs(newTransfers.filter(isUnpaired), candidates);
    const unclearTransfer = candidates.find(
      (transfer) =>
        secondPairs.has(transfer.key) ||
        (statementIds === misread && isUnpaired(transfer)),
    );
    if (unclearTransfer) throw new OtherFormError(unclearTransfer.day);
    for (const { key } of candidates) if (pairedKeys.has(key)) misreadKeys.add(key);
  }
  return misreadKeys;
}
