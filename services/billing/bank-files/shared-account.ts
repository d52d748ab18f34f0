/**
 * Handles buildings that share a bank account. Each building's ledger follows the whole account, so each building has
 * its own copy of every transfer. This module links the copies, and ensures that their money is booked to payers only
 * once.
 */
import type { Tx } from "#backbone";
import { CHUNK_SIZE } from "#backbone/basics";
import { billingSettings, findSettings } from "../invoices/repository.ts";
import type { SettingsDoc } from "../invoices/settings.ts";
import { findSameTypeDuplicates } from "./duplicates.ts";
import { BookedElsewhereError } from "./errors.ts";
import type { TransferDoc } from "./model.ts";
import { sumAmounts } from "./parsed-statement.ts";
import { bankAccounts, transfers } from "./repository.ts";

/** A building that has the same bank account as the building being processed. */
export type Neighbour = Pick<SettingsDoc, "_id" | "house">;

/** Loads the other buildings that have the same IBAN as this building. */
export async function loadNeighbours(
  tx: Tx<"billing">,
  { _id, iban }: SettingsDoc,
): Promise<Neighbour[]> {
  if (iban === null) return [];
  return billingSettings(tx)
    .find({ iban, _id: { $ne: _id } }, { projection: { house: 1 } })
    .toArray();
}

/**
 * Locks a bank account that several buildings share. All of them write the document of the building with the lowest id,
 * so one of two concurrent transactions gets a write conflict and is retried.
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
 * Returns how much of the transfer's amount its building has booked, without a sign. A transfer that is ignored or
 * merely outgoing has booked nothing, unless it is a payout from the payment provider.
 */
export function getBookedAmount(transfer: TransferDoc): number {
  const { status, amount, parts, invoiceId, pairId, confirms = [] } = transfer;
  if (transfer.payoutId) return amount;
  // A debit that reverses a credit counts as 0, because every building that has the credit must book that debit too.
  if (!["matched", "returned"].includes(status) || (pairId && amount < 0)) return 0;
  const isFullyBooked = transfer.isCash || confirms.length > 0 || (invoiceId && !parts);
  return isFullyBooked ? Math.abs(amount) : sumAmounts(parts ?? []);
}

/** Loads the transfers of the given buildings whose day and whose amount each occur among `examples`. */
const loadSimilarTransfers = (
  tx: Tx<"billing">,
  buildingIds: readonly string[],
  examples: readonly TransferDoc[],
): Promise<TransferDoc[]> =>
  transfers(tx)
    .find(
      {
        buildingId: { $in: buildingIds },
        day: { $in: [...new Set(examples.map(({ day }) => day))] },
        amount: { $in: [...new Set(examples.map(({ amount }) => amount))] },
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
  neighbours: readonly Neighbour[],
  newTransfers: readonly TransferDoc[],
): Promise<readonly TransferDoc[]> {
  const [first] = newTransfers;
  if (!first || neighbours.length === 0) return newTransfers;
  const buildingIds = [first.buildingId, ...neighbours.map(({ _id }) => _id)];
  await lockSharedAccount(tx, buildingIds);
  return assignEntryKeys(
    newTransfers,
    await loadSimilarTransfers(tx, buildingIds, newTransfers),
  );
}

/**
 * Sets `entryKey`, which links the copies of a transfer in several buildings, on each new transfer whose own `key`
 * would not link it correctly.
 * @param newTransfers transfers of one building
 * @param storedTransfers the other transfers of that building, and the transfers of the buildings that share its bank
 * account
 */
export async function assignEntryKeys(
  newTransfers: readonly TransferDoc[],
  storedTransfers: readonly TransferDoc[],
): Promise<readonly TransferDoc[]> {
  const [first] = newTransfers;
  if (!first) return newTransfers;
  const usedKeys = new Set(
    storedTransfers
      .filter((transfer) => transfer.buildingId === first.buildingId)
      .map(getEntryKey),
  );
  const unlinkedCopies = new Map(
    storedTransfers.map((transfer) => [getEntryKey(transfer), transfer]),
  );
  for (const key of usedKeys) unlinkedCopies.delete(key);
  const unmatchedTransfers = newTransfers.filter(
    ({ key }) => !unlinkedCopies.delete(key),
  );
  const pairs = await findSameTypeDuplicates(
    unmatchedTransfers.map((transfer) => ({ ...transfer, key: transfer._id })),
    // Bank references are compared only within one file format, because each format has its own references.
    [...unlinkedCopies].map(([key, { booking, ...fields }]) => ({
      ...fields,
      key,
      ...(booking && fields.form === first.form && { booking }),
    })),
    new Set(),
  );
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
async function loadCopies(
  tx: Tx<"billing">,
  neighbours: readonly Neighbour[],
  transfers: readonly TransferDoc[],
): Promise<(transfer: TransferDoc) => TransferDoc[]> {
  const ids = neighbours.map(({ _id }) => _id);
  const similarTransfers =
    ids.length > 0 ? await loadSimilarTransfers(tx, ids, transfers) : [];
  const byEntry = Map.groupBy(similarTransfers, getEntryKey);
  return (transfer) => byEntry.get(getEntryKey(transfer)) ?? [];
}

export const sumBookedAmounts = (copies: readonly TransferDoc[]): number =>
  copies.reduce((sum, copy) => sum + getBookedAmount(copy), 0);

function throwBookedElsewhere(
  neighbours: readonly Neighbour[],
  copies: readonly TransferDoc[],
): never {
  const buildingIds = copies.filter(getBookedAmount).map(({ buildingId }) => buildingId);
  const names = neighbours.flatMap(({ _id, house }) =>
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
  const neighbours = await loadNeighbours(
    tx,
    await findSettings(tx, transfer.buildingId),
  );
  const copies = (await loadCopies(tx, neighbours, [transfer]))(transfer);
  const unbookedAmount = Math.abs(transfer.amount) - sumBookedAmounts(copies);
  return unbookedAmount > 0 ? unbookedAmount : throwBookedElsewhere(neighbours, copies);
}

/**
 * Loads how much of each transfer is not yet booked by the other buildings that share the bank account.
 * @returns a function that gives this amount, without a sign, for one of `transfers`
 */
export async function loadUnbookedAmounts(
  tx: Tx<"billing">,
  neighbours: readonly Neighbour[],
  transfers: readonly TransferDoc[],
): Promise<(transfer: TransferDoc) => number> {
  const listCopies = await loadCopies(tx, neighbours, transfers);
  return (transfer) =>
    Math.max(0, Math.abs(transfer.amount) - sumBookedAmounts(listCopies(transfer)));
}

/**
 * Updates the copies of changed transfers in the other buildings that share the bank account. When a credit is fully
 * booked, its open copies become `ignored`. When the booking is undone, they become `open` again.
 * @param changes the transfers of one building whose booked amount has changed, each with the previous amount
 * @throws BookedElsewhereError if the buildings together would book more than a transfer's amount
 */
export async function updateSharedCopies(
  tx: Tx<"billing">,
  neighbours: readonly Neighbour[],
  changes: readonly { transfer: TransferDoc; before: number }[],
): Promise<void> {
  const changedTransfers = changes.map(({ transfer }) => transfer);
  if (!changedTransfers[0] || neighbours.length === 0) return;
  await lockSharedAccount(tx, [
    changedTransfers[0].buildingId,
    ...neighbours.map(({ _id }) => _id),
  ]);
  const listCopies = await loadCopies(tx, neighbours, changedTransfers);
  const updates = changes.flatMap(({ transfer, before }) => {
    const copies = listCopies(transfer);
    const unbookedAmount =
      Math.abs(transfer.amount) - sumBookedAmounts([transfer, ...copies]);
    const hasBookedMore = getBookedAmount(transfer) > before;
    if (hasBookedMore && unbookedAmount < 0) throwBookedElsewhere(neighbours, copies);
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
