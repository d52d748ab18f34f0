/**
 * A migration. Up to release 1.2.0, each building of a shared bank account decided its copy of an entry by itself. A copy
 * that another building has booked stops waiting, which posts nothing. What may be booked wrongly gets a `doubt`.
 */
import type { Db } from "mongodb";
import type { Logger } from "#backbone";
import type { TransferDoc } from "../bank-files/model.ts";
import { transfers } from "../bank-files/repository.ts";
import {
  getEntryKey,
  lockSharedAccount,
  type Neighbour,
  pairEntries,
  sumAllBooked,
  sumBooked,
} from "../bank-files/shared-account.ts";
import { invoices, settingsOf } from "../invoices/repository.ts";
import { inTransaction } from "../ledger/migration-transaction.ts";
import type { AccountDoc } from "../payers/account.ts";
import { isSameName } from "../payers/name-words.ts";
import { accounts, IS_OPEN, items, OWED, type Writer } from "../payers/repository.ts";

interface SharedAccount {
  buildings: readonly Neighbour[];
  payers: readonly AccountDoc[];
}

export async function settleSharedEntries(
  db: Db,
  logger: Pick<Logger, "info">,
): Promise<void> {
  const all = await settingsOf(db)
    .find({ iban: { $gt: "" } }, { projection: { iban: 1, house: 1 } })
    .toArray();
  let changed = 0;
  for (const buildings of Map.groupBy(all, ({ iban }) => iban).values()) {
    if (buildings.length < 2) continue;
    const buildingId = { $in: buildings.map(({ _id }) => _id) };
    const payers = await accounts(db).find({ buildingId }).toArray();
    for (const day of await transfers(db).distinct("day", { buildingId }))
      changed += await inTransaction(db, (tx) =>
        settleDay(tx, { buildings, payers }, day),
      );
  }
  if (changed > 0)
    logger.info(`${changed} transfers of shared bank accounts settled or listed`);
}

/** @returns how many transfers it has changed */
async function settleDay(
  tx: Writer,
  account: SharedAccount,
  day: string,
): Promise<number> {
  const $in = account.buildings.map(({ _id }) => _id);
  const stored = await transfers(tx).find({ buildingId: { $in }, day }).toArray();
  const linked = await linkCopies(stored, $in);
  const byEntry = Map.groupBy(linked, getEntryKey);
  const before = new Set(stored);
  let changed = 0;
  for (const transfer of linked) {
    const { _id, amount, status, held, entryKey, doubt } = transfer;
    const copies = (byEntry.get(getEntryKey(transfer)) ?? []).filter(
      (one) => one !== transfer,
    );
    const booked = amount > 0 && status === "open" ? sumAllBooked(copies) : 0;
    const found = doubt === undefined && (await findDoubt(tx, account, transfer, copies));
    const changes: Partial<TransferDoc> = {
      ...(entryKey && !before.has(transfer) && { entryKey }),
      ...(booked > 0 && held !== "elsewhere" && { held: "elsewhere" }),
      ...(booked > 0 && booked >= amount && { status: "ignored" }),
      ...(found && { doubt: found }),
    };
    if (Object.keys(changes).length === 0) continue;
    if (changed++ === 0) await lockSharedAccount(tx, $in);
    await transfers(tx).updateOne({ _id }, { $set: changes, $inc: { version: 1 } });
  }
  return changed;
}

/** Copies that came in different forms of file have different keys. */
async function linkCopies(
  stored: readonly TransferDoc[],
  buildingIds: readonly string[],
): Promise<readonly TransferDoc[]> {
  let all = stored;
  for (const id of buildingIds) {
    const byEntry = Map.groupBy(all, getEntryKey);
    const { single = [], others = [] } = Object.groupBy(all, (one) =>
      one.buildingId === id && !one.entryKey && byEntry.get(one.key)?.length === 1
        ? "single"
        : "others",
    );
    all = [...others, ...(await pairEntries(single, others))];
  }
  return all;
}

async function findDoubt(
  tx: Writer,
  account: SharedAccount,
  transfer: TransferDoc,
  copies: readonly TransferDoc[],
): Promise<TransferDoc["doubt"]> {
  if (transfer.payoutId || sumBooked(transfer) === 0) return undefined;
  const isTwice = sumAllBooked([transfer, ...copies]) > Math.abs(transfer.amount);
  const rivalId = copies.find(sumBooked)?.buildingId;
  // Whoever has divided an entry between buildings has decided where it belongs.
  if (rivalId && !isTwice) return undefined;
  const otherId = rivalId ?? (await findFitting(tx, account, transfer));
  const other = account.buildings.find(({ _id }) => _id === otherId);
  return (
    other && {
      reason: isTwice ? "booked_twice" : "fits_other",
      buildingName: other.house.name,
    }
  );
}

/**
 * The other building in which its sender still owes an invoice of this amount, or whose invoice it quotes. It belongs
 * where it is if it quotes an invoice there, or if it has that payer's usual amount and has left them no credit.
 */
async function findFitting(
  tx: Writer,
  { buildings, payers }: SharedAccount,
  { buildingId, status, amount: total, name, iban, references, parts = [] }: TransferDoc,
): Promise<string | undefined> {
  if (status !== "matched" || total < 0 || parts.length === 0) return undefined;
  const reference = { $in: references };
  if (await invoices(tx).findOne({ buildingId, reference })) return undefined;
  const senders = payers.filter(
    (one) => one.ibans.includes(iban ?? "") || (name && isSameName(name, one.name)),
  );
  const fitting = await invoices(tx).findOne({
    buildingId: { $in: buildings.flatMap(({ _id }) => (_id === buildingId ? [] : _id)) },
    ...OWED,
    $or: [{ reference }, { accountId: { $in: senders.map(({ _id }) => _id) }, total }],
  });
  if (!fitting || references.includes(fitting.reference ?? ""))
    return fitting?.buildingId;
  const accountId = { $in: parts.map((part) => part.accountId) };
  const isRight =
    (await invoices(tx).findOne({ accountId, kind: "invoice", total })) &&
    !(await items(tx).findOne({ accountId, side: "credit", ...IS_OPEN }));
  return isRight ? undefined : fitting.buildingId;
}
