/**
 * Handles buildings that share a bank account. Each building's ledger follows the whole account, so each building has
 * its own copy of every transfer. This module links the copies, and ensures that their money is booked to payers only
 * once.
 */
import type { Tx } from "#backbone";
import { CHUNK_SIZE } from "#backbone/basics";
import { readOnce } from "../basics/read-once.ts";
import { billingSettings, findSettings } from "../invoices/repository.ts";
import type { SettingsDoc } from "../invoices/settings.ts";
import {
  findDuplicatesByAmount,
  findDuplicatesByCommonColumns,
  findSameTypeDuplicates,
} from "./duplicates.ts";
import { mayBeIncomplete } from "./earlier-readings.ts";
import { BookedElsewhereError } from "./errors.ts";
import type { StatementDoc, TransferDoc } from "./model.ts";
import { sumAmounts } from "./parsed-statement.ts";
import { bankAccounts, statements, transfers } from "./repository.ts";

/** A building that has the same bank account as the building being processed. */
export type NeighbourBuilding = Pick<SettingsDoc, "_id" | "house">;

/** Loads the other buildings that have the same IBAN as this building. */
export async function loadBuildingsWithSameIban(
  tx: Tx<"billing">,
  { _id, iban }: SettingsDoc,
): Promise<NeighbourBuilding[]> {
  if (iban === null) return [];
  return readOnce(tx, `neighbours/${_id}/${iban}`, () =>
    billingSettings(tx)
      .find({ iban, _id: { $ne: _id } }, { projection: { house: 1 } })
      .toArray(),
  );
}

/**
 * Locks a bank account that several buildings share. Every caller increments a counter (`turns`) in the same document,
 * that of the building with the lowest id. So one of two concurrent transactions gets a write conflict and is retried.
 */
export async function lockSharedAccount(
  tx: Pick<Tx, "collection">,
  buildingIds: readonly string[],
): Promise<void> {
  const [_id = ""] = buildingIds.toSorted();
  await bankAccounts(tx).updateOne({ _id }, { $inc: { turns: 1 } }, { upsert: true });
}

export const getEntryKey = ({ entryKey, key }: TransferDoc): string => entryKey ?? key;

/**
 * Returns how much of the transfer's amount its building has accounted for, without a sign. It is 0 for a transfer with
 * the status `ignored` or `outgoing`, unless the transfer is a payout from the payment provider.
 */
export function getBookedAmount(transfer: TransferDoc): number {
  const { status, amount, parts, invoiceId, pairId, confirms = [] } = transfer;
  if (transfer.payoutId) return amount;
  // A debit that reverses a credit (`pairId`) counts as 0. It must not be used up by one building, because every
  // building that has booked the credit must book the reversal too.
  if (!["matched", "returned"].includes(status) || (pairId && amount < 0)) return 0;
  const isFullyBooked = transfer.isCash || confirms.length > 0 || (invoiceId && !parts);
  return isFullyBooked ? Math.abs(amount) : sumAmounts(parts ?? []);
}

/**
 * Loads the transfers of the given buildings that have the day of any sample transfer and the amount of any sample
 * transfer.
 */
const loadSimilarTransfers = (
  tx: Tx<"billing">,
  buildingIds: readonly string[],
  sampleTransfers: readonly TransferDoc[],
): Promise<TransferDoc[]> =>
  transfers(tx)
    .find(
      {
        buildingId: { $in: buildingIds },
        day: { $in: [...new Set(sampleTransfers.map(({ day }) => day))] },
        amount: { $in: [...new Set(sampleTransfers.map(({ amount }) => amount))] },
      },
      { batchSize: CHUNK_SIZE },
    )
    .toArray();

/**
 * Links a building's new transfers to the copies that other buildings with the same bank account have already imported,
 * even from another file format or with another spelling. Returns the transfers, with `entryKey` set where needed.
 */
export async function linkSharedCopies(
  tx: Tx<"billing">,
  otherBuildings: readonly NeighbourBuilding[],
  { table, layout = "" }: StatementDoc,
  newTransfers: readonly TransferDoc[],
): Promise<readonly TransferDoc[]> {
  const [firstTransfer] = newTransfers;
  if (!firstTransfer || otherBuildings.length === 0) return newTransfers;
  const buildingIds = [firstTransfer.buildingId, ...otherBuildings.map(({ _id }) => _id)];
  await lockSharedAccount(tx, buildingIds);
  const otherTables = table
    ? await statements(tx)
        .find(
          { buildingId: { $in: buildingIds }, layout: { $exists: true, $ne: layout } },
          { projection: { layout: 1, table: 1 } },
        )
        .toArray()
    : [];
  const earlierTableIds = otherTables.flatMap((stored) =>
    mayBeIncomplete(stored, table) ? stored._id : [],
  );
  return assignEntryKeys(
    newTransfers,
    await loadSimilarTransfers(tx, buildingIds, newTransfers),
    new Set(earlierTableIds),
  );
}

/**
 * Links each new transfer to its copies in the other buildings that share the bank account. Copies normally have the
 * same `key`. If a copy has another key, or if the key already links another transfer, the new transfer gets an
 * explicit `entryKey`.
 * @param newTransfers transfers of one building
 * @param storedTransfers the other transfers of that building, and the transfers of the buildings that share its bank
 * account
 * @param earlierTableIds the statements of which less may have been read than the new transfers have
 */
export async function assignEntryKeys(
  newTransfers: readonly TransferDoc[],
  storedTransfers: readonly TransferDoc[],
  earlierTableIds: ReadonlySet<string> = new Set(),
): Promise<readonly TransferDoc[]> {
  const [firstTransfer] = newTransfers;
  if (!firstTransfer) return newTransfers;
  const usedKeys = new Set(
    storedTransfers
      .filter((transfer) => transfer.buildingId === firstTransfer.buildingId)
      .map(getEntryKey),
  );
  const unlinkedCopies = new Map(
    storedTransfers.map((transfer) => [getEntryKey(transfer), transfer]),
  );
  for (const key of usedKeys) unlinkedCopies.delete(key);
  const unmatchedTransfers = newTransfers
    .filter(({ key }) => !unlinkedCopies.delete(key))
    .map((transfer) => ({ ...transfer, key: transfer._id }));
  // Keep a copy's bank reference (in `booking`) only if the copy has the same file format (`form`), because references
  // from different formats can't be compared.
  const copies = [...unlinkedCopies].map(([key, { booking, ...fields }]) => ({
    ...fields,
    key,
    ...(booking && fields.form === firstTransfer.form && { booking }),
  }));
  const pairs = await findSameTypeDuplicates(unmatchedTransfers, copies, new Set());
  for (const findPairs of [findDuplicatesByCommonColumns, findDuplicatesByAmount])
    for (const [key, otherKey] of await findPairs(
      unmatchedTransfers.filter(({ key }) => !pairs.has(key)),
      copies.filter(
        ({ key, statementId }) => !pairs.has(key) && earlierTableIds.has(statementId),
      ),
    ))
      pairs.set(key, otherKey);
  return newTransfers.map((transfer) => {
    const entryKey =
      pairs.get(transfer._id) ?? (usedKeys.has(transfer.key) ? transfer._id : undefined);
    return entryKey ? { ...transfer, entryKey } : transfer;
  });
}

/**
 * Loads the copies of these transfers in the other buildings that share the bank account.
 * @returns a function that lists the copies of one of `transfers`
 */
export async function loadCopies(
  tx: Tx<"billing">,
  otherBuildings: readonly NeighbourBuilding[],
  transfers: readonly TransferDoc[],
): Promise<(transfer: TransferDoc) => TransferDoc[]> {
  const ids = otherBuildings.map(({ _id }) => _id);
  const similarTransfers =
    ids.length > 0 ? await loadSimilarTransfers(tx, ids, transfers) : [];
  const copiesByEntryKey = Map.groupBy(similarTransfers, getEntryKey);
  return (transfer) => copiesByEntryKey.get(getEntryKey(transfer)) ?? [];
}

export const sumBookedAmounts = (copies: readonly TransferDoc[]): number =>
  copies.reduce((sum, copy) => sum + getBookedAmount(copy), 0);

function throwBookedElsewhere(
  otherBuildings: readonly NeighbourBuilding[],
  copies: readonly TransferDoc[],
): never {
  const buildingIds = copies.filter(getBookedAmount).map(({ buildingId }) => buildingId);
  const names = otherBuildings.flatMap(({ _id, house }) =>
    buildingIds.includes(_id) ? house.name : [],
  );
  throw new BookedElsewhereError(names.join(", "));
}

/**
 * Returns how much of the transfer's amount no other building with the same bank account has booked, without a sign.
 * @throws BookedElsewhereError if other buildings have booked the whole amount
 */
export async function loadAvailableAmount(
  tx: Tx<"billing">,
  transfer: TransferDoc,
): Promise<number> {
  const otherBuildings = await loadBuildingsWithSameIban(
    tx,
    await findSettings(tx, transfer.buildingId),
  );
  const copies = (await loadCopies(tx, otherBuildings, [transfer]))(transfer);
  const unbookedAmount = Math.abs(transfer.amount) - sumBookedAmounts(copies);
  return unbookedAmount > 0
    ? unbookedAmount
    : throwBookedElsewhere(otherBuildings, copies);
}

/**
 * Loads how much of each transfer is not yet booked by the other buildings that share the bank account.
 * @returns a function that gives this amount, without a sign, for one of `transfers`
 */
export async function loadUnbookedAmounts(
  tx: Tx<"billing">,
  otherBuildings: readonly NeighbourBuilding[],
  transfers: readonly TransferDoc[],
): Promise<(transfer: TransferDoc) => number> {
  const listCopies = await loadCopies(tx, otherBuildings, transfers);
  return (transfer) =>
    Math.max(0, Math.abs(transfer.amount) - sumBookedAmounts(listCopies(transfer)));
}

/**
 * Updates the copies of changed transfers in the other buildings that share the bank account. When one building has
 * booked all of a credit, the undecided (`open`) copies become `ignored`. When that is undone, they become `open`
 * again.
 * @param changes the transfers of one building whose booked amount has changed, each with the previous amount
 * @throws BookedElsewhereError if the buildings together would book more than a transfer's amount
 */
export async function updateSharedCopies(
  tx: Tx<"billing">,
  otherBuildings: readonly NeighbourBuilding[],
  changes: readonly { transfer: TransferDoc; before: number }[],
): Promise<void> {
  const changedTransfers = changes.map(({ transfer }) => transfer);
  if (!changedTransfers[0] || otherBuildings.length === 0) return;
  await lockSharedAccount(tx, [
    changedTransfers[0].buildingId,
    ...otherBuildings.map(({ _id }) => _id),
  ]);
  const listCopies = await loadCopies(tx, otherBuildings, changedTransfers);
  const updates = changes.flatMap(({ transfer, before: previousAmount }) => {
    const copies = listCopies(transfer);
    const unbookedAmount =
      Math.abs(transfer.amount) - sumBookedAmounts([transfer, ...copies]);
    const hasBookedMore = getBookedAmount(transfer) > previousAmount;
    if (hasBookedMore && unbookedAmount < 0) throwBookedElsewhere(otherBuildings, copies);
    const needsNewStatus = ({ status, held, amount, payoutId }: TransferDoc): boolean =>
      amount > 0 &&
      (hasBookedMore
        ? status === "open"
        : status === "ignored" && held === "elsewhere" && !payoutId);
    const status = unbookedAmount > 0 ? "open" : "ignored";
    const buildUpdate = (copy: TransferDoc, fields: Partial<TransferDoc>) => ({
      updateOne: {
        filter: { _id: copy._id },
        update: { $set: { ...fields, updatedAt: tx.now }, $inc: { version: 1 } },
      },
    });
    return [
      ...(hasBookedMore || unbookedAmount > 0 ? copies.filter(needsNewStatus) : []).map(
        (copy) => buildUpdate(copy, { status, held: "elsewhere" }),
      ),
      ...copies
        .filter(({ doubt }) => doubt?.reason === "booked_twice" && unbookedAmount >= 0)
        .map((copy) => buildUpdate(copy, { doubt: null })),
    ];
  });
  if (updates.length > 0) await transfers(tx).bulkWrite(updates);
}
