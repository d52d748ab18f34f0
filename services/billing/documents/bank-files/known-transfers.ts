/** Separates the new transfers of a bank file from the transfers that were already imported from earlier files. */

import type { Tx } from "#backbone";
import { CHUNK_SIZE, inChunks } from "#backbone/basics";
import { findCompleteDays } from "./complete-days.ts";
import { findAdjoiningKeys, renumberKeys } from "./day-parts.ts";
import { findDuplicates, findSameTypeDuplicates } from "./duplicates.ts";
import { pairEarlierReadings } from "./earlier-readings.ts";
import { checkSameFormat } from "./format-conflict.ts";
import type { StatementDoc, TransferDoc } from "./model.ts";
import { transfers } from "./repository.ts";

/**
 * Returns false for a transfer from a report (camt.052) or a notification (camt.054), because these messages may list
 * only some of a day's entries.
 */
const isFromStatement = ({ message }: TransferDoc): boolean =>
  message !== "camt.052" && message !== "camt.054";

async function findStoredKeys(
  tx: Tx<"billing">,
  buildingId: string,
  fileTransfers: readonly TransferDoc[],
): Promise<Set<string>> {
  const storedKeys = new Set<string>();
  for await (const chunk of inChunks(fileTransfers)) {
    const found = await transfers(tx)
      .find(
        { buildingId, key: { $in: chunk.map(({ key }) => key) } },
        { projection: { key: 1 } },
      )
      .toArray();
    for (const { key } of found) storedKeys.add(key);
  }
  return storedKeys;
}

/**
 * Loads the stored transfers that have the same day as one of `newTransfers`, except for the transfers with an excluded
 * key.
 */
async function loadSameDayTransfers(
  tx: Tx<"billing">,
  buildingId: string,
  newTransfers: readonly TransferDoc[],
  excludedKeys: ReadonlySet<string>,
): Promise<TransferDoc[]> {
  const storedTransfers: TransferDoc[] = [];
  const cursor = transfers(tx).find(
    { buildingId, day: { $in: [...new Set(newTransfers.map(({ day }) => day))] } },
    { sort: { _id: 1 }, batchSize: CHUNK_SIZE },
  );
  for await (const transfer of cursor)
    if (!excludedKeys.has(transfer.key)) storedTransfers.push(transfer);
  return storedTransfers;
}

/**
 * Finds out which transfers of a file are new, and which are already stored, possibly with a different spelling.
 * @returns `fresh`, the new transfers; `knownKeys`, the keys of the stored transfers that the file contains too; and
 * `misreadKeys`, the keys of stored transfers that were read incompletely or from the wrong columns
 * @throws OtherFormError if a day of the file was already imported in another format, or if it is unclear which of its
 * payments are already booked
 */
export async function separateKnownTransfers(
  tx: Tx<"billing">,
  statement: Pick<StatementDoc, "buildingId" | "layout" | "table" | "bankDays">,
  parsedTransfers: readonly TransferDoc[],
): Promise<{ fresh: TransferDoc[]; knownKeys: string[]; misreadKeys: string[] }> {
  const { buildingId, bankDays = [] } = statement;
  const adjoiningKeys = await findAdjoiningKeys(tx, buildingId, bankDays);
  const fileTransfers = await renumberKeys(parsedTransfers, adjoiningKeys);
  const storedKeys = await findStoredKeys(tx, buildingId, fileTransfers);
  const newTransfers = fileTransfers.filter(({ key }) => !storedKeys.has(key));
  const earlierReadings = await checkSameFormat(tx, statement, newTransfers);

  const storedTransfers = await loadSameDayTransfers(
    tx,
    buildingId,
    newTransfers,
    storedKeys.union(adjoiningKeys),
  );
  const pairedKeys = new Set<string>();
  const filterUnpaired = (candidates: readonly TransferDoc[]): TransferDoc[] =>
    candidates.filter(({ key }) => !pairedKeys.has(key));
  for (const [message, messageTransfers] of Map.groupBy(
    newTransfers,
    ({ message }) => message,
  )) {
    const { sameType = [], otherType = [] } = Object.groupBy(
      filterUnpaired(storedTransfers),
      (transfer) => (transfer.message === message ? "sameType" : "otherType"),
    );
    const completeDays = await findCompleteDays(
      tx,
      fileTransfers,
      bankDays,
      sameType.filter(isFromStatement),
    );
    for (const [key] of await findSameTypeDuplicates(
      messageTransfers,
      sameType,
      completeDays,
    ))
      pairedKeys.add(key);
    for (const [key] of await findDuplicates(filterUnpaired(messageTransfers), otherType))
      pairedKeys.add(key);
  }
  const misreadKeys = await pairEarlierReadings(
    newTransfers,
    storedTransfers,
    earlierReadings,
    pairedKeys,
  );
  for (const { key } of storedTransfers)
    if (pairedKeys.has(key) && !misreadKeys.has(key)) storedKeys.add(key);
  return {
    fresh: filterUnpaired(newTransfers),
    knownKeys: [...storedKeys],
    misreadKeys: [...misreadKeys],
  };
}
