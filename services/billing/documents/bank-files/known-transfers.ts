/** Separates the new transfers of a bank file from the transfers that were already imported from earlier files. */

import type { Tx } from "#backbone";
import { CHUNK_SIZE, inChunks } from "#backbone/basics";
import { findCompleteDays } from "./complete-days.ts";
import { findAdjoiningKeys, renumberKeys } from "./day-parts.ts";
import {
  findDuplicates,
  findDuplicatesByAmount,
  findDuplicatesByCommonColumns,
  findDuplicatesByExcerpt,
  findSameTypeDuplicates,
} from "./duplicates.ts";
import { OtherFormError } from "./errors.ts";
import { checkSameFormat, type EarlierReadings } from "./format-conflict.ts";
import type { StatementDoc, TransferDoc } from "./model.ts";
import type { MessageType } from "./parsed-statement.ts";
import { transfers } from "./repository.ts";

/**
 * Returns the type of bank message that a transfer was imported from. Transfers from earlier releases have no
 * `message`, and the only CAMT type that those releases read was camt.053.
 */
const getMessageType = ({ message, form = "camt" }: TransferDoc): MessageType =>
  message ?? (form === "camt" ? "camt.053" : form);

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
 * Pairs new transfers with the stored transfers that an earlier release has read differently, and adds their keys to
 * `pairedKeys`. Returns the keys of those stored transfers that the file contains.
 * @throws OtherFormError if it is unclear which payments of a day are already booked
 */
async function pairEarlierReadings(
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

/**
 * Finds out which transfers of a file are new, and which are already stored, possibly with a different spelling.
 * @returns `fresh`, the new transfers; `knownKeys`, the keys of the stored transfers that the file contains too; and
 * `misreadKeys`, the keys of stored transfers that an earlier release read incompletely or from the wrong columns
 * @throws OtherFormError if a day of the file was already imported in another format, or if it is unclear which of its
 * payments an earlier release has booked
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
  for (const [message, messageTransfers] of Map.groupBy(newTransfers, getMessageType)) {
    const { sameType = [], otherType = [] } = Object.groupBy(
      filterUnpaired(storedTransfers),
      (transfer) => (getMessageType(transfer) === message ? "sameType" : "otherType"),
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
