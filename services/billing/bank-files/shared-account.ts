/**
 * Buildings may share a bank account. Each ledger follows the whole account, so each building has a transfer for an
 * entry. These copies are one entry, and together they book its money once.
 */
import type { Tx } from "#backbone";
import { PIECE } from "#backbone/basics";
import { findSettings, settingsOf } from "../invoices/repository.ts";
import type { SettingsDoc } from "../invoices/settings.ts";
import { sumOf } from "./credit.ts";
import { BookedElsewhereError } from "./errors.ts";
import type { TransferDoc } from "./model.ts";
import { bankAccounts, transfers } from "./repository.ts";
import { findRespelled } from "./twins.ts";

export type Neighbour = Pick<SettingsDoc, "_id" | "house">;

/** The other buildings with the same IBAN. */
export async function loadNeighbours(
  tx: Tx<"billing">,
  { _id, iban }: SettingsDoc,
): Promise<Neighbour[]> {
  if (iban === null) return [];
  return settingsOf(tx)
    .find({ iban, _id: { $ne: _id } }, { projection: { house: 1 } })
    .toArray();
}

/** All buildings of an account write the same document, so that one of two concurrent transactions runs again. */
export async function lockSharedAccount(
  tx: Pick<Tx, "collection">,
  buildingIds: readonly string[],
): Promise<void> {
  const [_id = ""] = buildingIds.toSorted();
  await bankAccounts(tx).updateOne({ _id }, { $inc: { turns: 1 } }, { upsert: true });
}

export const getEntryKey = ({ entryKey, key }: TransferDoc): string => entryKey ?? key;

/** How much of its entry a transfer has booked. To ignore it, or to call it outgoing, books nothing. Pure. */
export function sumBooked(transfer: TransferDoc): number {
  const { status, amount, parts, invoiceId, pairId, confirms = [] } = transfer;
  if (transfer.payoutId) return amount;
  // Each building that has a credit also has the debit that takes it back.
  if (!["matched", "returned"].includes(status) || (pairId && amount < 0)) return 0;
  const isWhole = transfer.isCash || confirms.length > 0 || (invoiceId && !parts);
  return isWhole ? Math.abs(amount) : sumOf(parts ?? []);
}

/** The transfers of some buildings that have a day and an amount of `some`. */
const loadAlike = (
  tx: Tx<"billing">,
  buildingIds: readonly string[],
  some: readonly TransferDoc[],
): Promise<TransferDoc[]> =>
  transfers(tx)
    .find(
      {
        buildingId: { $in: buildingIds },
        day: { $in: [...new Set(some.map(({ day }) => day))] },
        amount: { $in: [...new Set(some.map(({ amount }) => amount))] },
      },
      { batchSize: PIECE },
    )
    .toArray();

/** Gives a building's new transfers the entries that its neighbours have already, in whatever form or spelling. */
export async function linkEntries(
  tx: Tx<"billing">,
  neighbours: readonly Neighbour[],
  fresh: readonly TransferDoc[],
): Promise<readonly TransferDoc[]> {
  const [first] = fresh;
  if (!first || neighbours.length === 0) return fresh;
  const buildingIds = [first.buildingId, ...neighbours.map(({ _id }) => _id)];
  await lockSharedAccount(tx, buildingIds);
  return pairEntries(fresh, await loadAlike(tx, buildingIds, fresh));
}

/** @param fresh of one building @param stored its other transfers and those of its neighbours */
export async function pairEntries(
  fresh: readonly TransferDoc[],
  stored: readonly TransferDoc[],
): Promise<readonly TransferDoc[]> {
  const [first] = fresh;
  if (!first) return fresh;
  const taken = new Set(
    stored.filter((one) => one.buildingId === first.buildingId).map(getEntryKey),
  );
  const free = new Map(stored.map((one) => [getEntryKey(one), one]));
  for (const key of taken) free.delete(key);
  const unknown = fresh.filter(({ key }) => !free.delete(key));
  const pairs = await findRespelled(
    unknown.map((one) => ({ ...one, key: one._id })),
    // Each form of file has its own bank references.
    [...free].map(([key, { booking, ...one }]) => ({
      ...one,
      key,
      ...(booking && one.form === first.form && { booking }),
    })),
    new Set(),
  );
  return fresh.map((one) => {
    const entryKey = pairs.get(one._id) ?? (taken.has(one.key) ? one._id : undefined);
    return entryKey ? { ...one, entryKey } : one;
  });
}

/** @returns a function that lists the neighbours' copies of one of `transfers` */
async function loadCopies(
  tx: Tx<"billing">,
  neighbours: readonly Neighbour[],
  transfers: readonly TransferDoc[],
): Promise<(transfer: TransferDoc) => TransferDoc[]> {
  const ids = neighbours.map(({ _id }) => _id);
  const alike = ids.length > 0 ? await loadAlike(tx, ids, transfers) : [];
  const byEntry = Map.groupBy(alike, getEntryKey);
  return (transfer) => byEntry.get(getEntryKey(transfer)) ?? [];
}

export const sumAllBooked = (copies: readonly TransferDoc[]): number =>
  copies.reduce((sum, one) => sum + sumBooked(one), 0);

function refuseBooked(
  neighbours: readonly Neighbour[],
  copies: readonly TransferDoc[],
): never {
  const booked = copies.filter(sumBooked).map(({ buildingId }) => buildingId);
  const names = neighbours.flatMap(({ _id, house }) =>
    booked.includes(_id) ? house.name : [],
  );
  throw new BookedElsewhereError(names.join(", "));
}

/** @returns how much of it no other building has booked @throws BookedElsewhereError */
export async function loadRest(
  tx: Tx<"billing">,
  transfer: TransferDoc,
): Promise<number> {
  const neighbours = await loadNeighbours(
    tx,
    await findSettings(tx, transfer.buildingId),
  );
  const copies = (await loadCopies(tx, neighbours, [transfer]))(transfer);
  const rest = Math.abs(transfer.amount) - sumAllBooked(copies);
  return rest > 0 ? rest : refuseBooked(neighbours, copies);
}

/** @returns a function that tells how much of one of `transfers` the neighbours have left, without its sign */
export async function loadUnbooked(
  tx: Tx<"billing">,
  neighbours: readonly Neighbour[],
  transfers: readonly TransferDoc[],
): Promise<(transfer: TransferDoc) => number> {
  const listCopies = await loadCopies(tx, neighbours, transfers);
  return (one) => Math.max(0, Math.abs(one.amount) - sumAllBooked(listCopies(one)));
}

/**
 * A credit that is booked waits nowhere else, and one that is released waits again everywhere.
 * @param changes transfers of one building that book another sum than before
 * @throws BookedElsewhereError
 */
export async function shareDecisions(
  tx: Tx<"billing">,
  neighbours: readonly Neighbour[],
  changes: readonly { transfer: TransferDoc; before: number }[],
): Promise<void> {
  const changed = changes.map(({ transfer }) => transfer);
  if (!changed[0] || neighbours.length === 0) return;
  await lockSharedAccount(tx, [
    changed[0].buildingId,
    ...neighbours.map(({ _id }) => _id),
  ]);
  const listCopies = await loadCopies(tx, neighbours, changed);
  const updates = changes.flatMap(({ transfer, before }) => {
    const copies = listCopies(transfer);
    const rest = Math.abs(transfer.amount) - sumAllBooked([transfer, ...copies]);
    const isMore = sumBooked(transfer) > before;
    if (isMore && rest < 0) refuseBooked(neighbours, copies);
    const follows = ({ status, held, amount, payoutId }: TransferDoc): boolean =>
      amount > 0 &&
      (isMore
        ? status === "open"
        : status === "ignored" && held === "elsewhere" && !payoutId);
    const status = rest > 0 ? "open" : "ignored";
    const update = (one: TransferDoc, fields: Partial<TransferDoc>) => ({
      updateOne: {
        filter: { _id: one._id },
        update: { $set: { ...fields, updatedAt: tx.now }, $inc: { version: 1 } },
      },
    });
    return [
      ...(isMore || rest > 0 ? copies.filter(follows) : []).map((one) =>
        update(one, { status, held: "elsewhere" }),
      ),
      ...copies
        .filter(({ doubt }) => doubt?.reason === "booked_twice" && rest >= 0)
        .map((one) => update(one, { doubt: null })),
    ];
  });
  if (updates.length > 0) await transfers(tx).bulkWrite(updates);
}
