/**
 * A migration for buildings that share a bank account. Up to release 1.2.0, each building decided about its copy of a
 * transfer independently. An open credit that other buildings have fully booked becomes `ignored`, which posts nothing
 * to the ledger. A transfer that may be booked wrongly is flagged with a `doubt`.
 */
import type { Db } from "mongodb";
import type { Logger } from "#backbone";
import type { AccountDoc } from "../books/payers/account.ts";
import { isSameName } from "../books/payers/name-words.ts";
import {
  type AccountsTx,
  accounts,
  items,
  OPEN_ITEM_FILTER,
  UNPAID_FILTER,
} from "../books/payers/repository.ts";
import type { TransferDoc } from "../documents/bank-files/model.ts";
import { transfers } from "../documents/bank-files/repository.ts";
import {
  assignEntryKeys,
  getBookedAmount,
  getEntryKey,
  lockSharedAccount,
  type NeighbourBuilding,
  sumBookedAmounts,
} from "../documents/bank-files/shared-account.ts";
import { billingSettings, invoices } from "../documents/invoices/repository.ts";
import { inTransaction } from "./migration-transaction.ts";

interface SharedAccount {
  buildings: readonly NeighbourBuilding[];
  payers: readonly AccountDoc[];
}

export async function settleSharedEntries(
  db: Db,
  logger: Pick<Logger, "info">,
): Promise<void> {
  const allSettings = await billingSettings(db)
    .find({ iban: { $gt: "" } }, { projection: { iban: 1, house: 1 } })
    .toArray();
  let changedCount = 0;
  for (const buildings of Map.groupBy(allSettings, ({ iban }) => iban).values()) {
    if (buildings.length < 2) continue;
    const buildingId = { $in: buildings.map(({ _id }) => _id) };
    const payers = await accounts(db).find({ buildingId }).toArray();
    for (const day of await transfers(db).distinct("day", { buildingId }))
      changedCount += await inTransaction(db, (tx) =>
        migrateDay(tx, { buildings, payers }, day),
      );
  }
  if (changedCount > 0)
    logger.info(`${changedCount} transfers of shared bank accounts settled or listed`);
}

/**
 * Migrates one day's transfers of a shared bank account.
 * @returns the number of changed transfers
 */
async function migrateDay(
  tx: AccountsTx,
  account: SharedAccount,
  day: string,
): Promise<number> {
  const $in = account.buildings.map(({ _id }) => _id);
  const storedTransfers = await transfers(tx)
    .find({ buildingId: { $in }, day })
    .toArray();
  const linkedTransfers = await linkCopies(storedTransfers, $in);
  const copiesByEntryKey = Map.groupBy(linkedTransfers, getEntryKey);
  const unchangedTransfers = new Set(storedTransfers);
  let changedCount = 0;
  for (const transfer of linkedTransfers) {
    const { _id, amount, status, held, entryKey, doubt } = transfer;
    const copies = (copiesByEntryKey.get(getEntryKey(transfer)) ?? []).filter(
      (copy) => copy !== transfer,
    );
    const bookedAmount = amount > 0 && status === "open" ? sumBookedAmounts(copies) : 0;
    const newDoubt =
      doubt === undefined && (await findMisbookingWarning(tx, account, transfer, copies));
    const changes: Partial<TransferDoc> = {
      ...(entryKey && !unchangedTransfers.has(transfer) && { entryKey }),
      ...(bookedAmount > 0 && held !== "elsewhere" && { held: "elsewhere" }),
      ...(bookedAmount > 0 && bookedAmount >= amount && { status: "ignored" }),
      ...(newDoubt && { doubt: newDoubt }),
    };
    if (Object.keys(changes).length === 0) continue;
    if (changedCount++ === 0) await lockSharedAccount(tx, $in);
    await transfers(tx).updateOne({ _id }, { $set: changes, $inc: { version: 1 } });
  }
  return changedCount;
}

/**
 * Links the buildings' copies of the same transfer by `entryKey`. This is needed for copies that were imported from
 * different file formats, because their keys differ.
 */
async function linkCopies(
  storedTransfers: readonly TransferDoc[],
  buildingIds: readonly string[],
): Promise<readonly TransferDoc[]> {
  let dayTransfers = storedTransfers;
  for (const id of buildingIds) {
    const copiesByEntryKey = Map.groupBy(dayTransfers, getEntryKey);
    const { unlinkedTransfers = [], otherTransfers = [] } = Object.groupBy(
      dayTransfers,
      (transfer) =>
        transfer.buildingId === id &&
        !transfer.entryKey &&
        copiesByEntryKey.get(transfer.key)?.length === 1
          ? "unlinkedTransfers"
          : "otherTransfers",
    );
    dayTransfers = [
      ...otherTransfers,
      ...(await assignEntryKeys(unlinkedTransfers, otherTransfers)),
    ];
  }
  return dayTransfers;
}

async function findMisbookingWarning(
  tx: AccountsTx,
  account: SharedAccount,
  transfer: TransferDoc,
  copies: readonly TransferDoc[],
): Promise<TransferDoc["doubt"]> {
  if (transfer.payoutId || getBookedAmount(transfer) === 0) return undefined;
  const isBookedTwice =
    sumBookedAmounts([transfer, ...copies]) > Math.abs(transfer.amount);
  const bookingBuildingId = copies.find(getBookedAmount)?.buildingId;
  // If two buildings have each booked a part of the transfer without exceeding its amount, somebody has divided it
  // deliberately, so no warning is needed.
  if (bookingBuildingId && !isBookedTwice) return undefined;
  const otherId =
    bookingBuildingId ?? (await findLikelierBuilding(tx, account, transfer));
  const otherBuilding = account.buildings.find(({ _id }) => _id === otherId);
  return (
    otherBuilding && {
      reason: isBookedTwice ? "booked_twice" : "fits_other",
      buildingName: otherBuilding.house.name,
    }
  );
}

/**
 * Returns the id of another building that a matched credit probably belongs to, or undefined. A credit that quotes an
 * invoice of its own building is taken as correct. Otherwise another building is likelier in two cases:
 * - The credit quotes one of its unpaid invoices.
 * - The sender has an unpaid invoice of the credit's amount there. This doesn't count if the currently matched payer
 *   also has an invoice of that amount and has not overpaid.
 */
async function findLikelierBuilding(
  tx: AccountsTx,
  { buildings, payers }: SharedAccount,
  { buildingId, status, amount: total, name, iban, references, parts = [] }: TransferDoc,
): Promise<string | undefined> {
  if (status !== "matched" || total < 0 || parts.length === 0) return undefined;
  const reference = { $in: references };
  if (await invoices(tx).findOne({ buildingId, reference })) return undefined;
  const senderAccounts = payers.filter(
    (payer) => payer.ibans.includes(iban ?? "") || (name && isSameName(name, payer.name)),
  );
  const matchingInvoice = await invoices(tx).findOne({
    buildingId: { $in: buildings.flatMap(({ _id }) => (_id === buildingId ? [] : _id)) },
    ...UNPAID_FILTER,
    $or: [
      { reference },
      { accountId: { $in: senderAccounts.map(({ _id }) => _id) }, total },
    ],
  });
  if (!matchingInvoice || references.includes(matchingInvoice.reference ?? ""))
    return matchingInvoice?.buildingId;
  const accountId = { $in: parts.map((part) => part.accountId) };
  const belongsHere =
    (await invoices(tx).findOne({ accountId, kind: "invoice", total })) &&
    !(await items(tx).findOne({ accountId, side: "credit", ...OPEN_ITEM_FILTER }));
  return belongsHere ? undefined : matchingInvoice.buildingId;
}
