/**
 * Reads and sets the first day for which a building's bank account is kept in the books, and the account's balance at
 * the start of that day.
 */
import type { Static } from "typebox";
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { bank, opening as openingAccount } from "../../books/ledger/accounts.ts";
import { credit, debit, type Entry, postEntries } from "../../books/ledger/postings.ts";
import { type DaySum, sumByDay } from "../../documents/bank-files/chain.ts";
import type { BankAccountSchema } from "../../documents/bank-files/contract.ts";
import { FirstDayTooLateError } from "../../documents/bank-files/errors.ts";
import { sumAmounts } from "../../documents/bank-files/parsed-statement.ts";
import {
  type BankOpening,
  bankAccounts,
  lockBankAccount,
  statements,
  transfers,
} from "../../documents/bank-files/repository.ts";
import { CurrencyMissingError } from "../../documents/invoices/errors.ts";
import { findSettings } from "../../documents/invoices/repository.ts";
import { checkDay } from "../../documents/invoices/settings.ts";
import { isSameRecordedMoney, loadEarlyRecords } from "./outstanding.ts";
import {
  loadOpeningContents,
  loadStatementChain,
  MAX_DIFFERENCES,
  OFFSET_CAUSE,
} from "./reconcile.ts";

export async function loadBankAccount(
  tx: Tx<"billing">,
  buildingId: string,
): Promise<Static<typeof BankAccountSchema>> {
  const {
    opening: storedOpening,
    bankDays,
    transfers,
    mismatches,
  } = await loadStatementChain(tx, buildingId);
  const [firstDay] = [bankDays[0], transfers[0]]
    .flatMap((daySum) => daySum?.day ?? [])
    .sort();
  const missingAmount = mismatches.find(({ kind }) => kind === "opening")?.amount ?? 0;
  return {
    buildingId,
    firstDay: storedOpening?.day ?? null,
    openingBalance: storedOpening?.amount ?? null,
    differences: mismatches.slice(-MAX_DIFFERENCES),
    suggestion:
      firstDay && bankDays.length > 0
        ? { firstDay, openingBalance: (storedOpening?.amount ?? 0) + missingAmount }
        : null,
  };
}

const buildOpeningEntry = (
  buildingId: string,
  cause: string,
  { day, amount, currency }: BankOpening,
): Entry => ({
  cause,
  lines: [debit(bank(buildingId), amount), credit(openingAccount(buildingId), amount)],
  subject: { type: "account", id: buildingId },
  currency,
  buildingId,
  movedOn: day,
});

/**
 * Keeps the records from before the first day from counting on top of the opening balance, which contains them. It posts
 * whatever is missing for their sum to leave the ledger's bank account on the first day, and on no other day.
 * @param changedDay the day of the record that was added or undone. From the first day on, nothing needs to be done.
 */
export async function offsetEarlyRecords(
  tx: Tx<"billing">,
  buildingId: string,
  changedDay = "",
): Promise<void> {
  const { opening } = (await bankAccounts(tx).findOne({ _id: buildingId })) ?? {};
  if (!opening || changedDay >= opening.day) return;
  const { included, offsets } = await loadOpeningContents(tx, buildingId, opening);
  const entries = sumByDay([{ ...opening, amount: sumAmounts(included) }, ...offsets])
    .filter(({ amount }) => amount !== 0)
    .map(({ day, amount }) =>
      buildOpeningEntry(buildingId, `${OFFSET_CAUSE}/${buildingId}/${newId()}`, {
        ...opening,
        day,
        amount: -amount,
      }),
    );
  if (entries.length === 0) return;
  // The write makes concurrent transactions conflict, so that only one of them posts what is missing.
  await bankAccounts(tx).updateOne({ _id: buildingId }, { $inc: { turns: 1 } });
  await postEntries(tx, entries);
}

/** Call it after transfers have begun or ceased to confirm these records, which may be from before the first day. */
export async function offsetRelinkedRecords(
  tx: Tx<"billing">,
  buildingId: string,
  recordIds: readonly string[],
): Promise<void> {
  if (recordIds.length === 0) return;
  const { opening } = (await bankAccounts(tx).findOne({ _id: buildingId })) ?? {};
  const records = opening ? await loadEarlyRecords(tx, buildingId, opening) : [];
  if (
    records.some((record) => recordIds.some((id) => isSameRecordedMoney(id, record.id)))
  )
    await offsetEarlyRecords(tx, buildingId);
}

/**
 * Sets the first day and the opening balance of a building's bank account, and posts the balance to the ledger. A
 * previous opening balance is reversed. Unchanged values only post the offsets that are missing.
 * @throws CurrencyMissingError, DayAheadError, FirstDayTooLateError
 */
export async function openBankAccount(
  tx: Tx<"billing">,
  buildingId: string,
  { day, amount }: DaySum,
): Promise<void> {
  const settings = await findSettings(tx, buildingId);
  const { currency } = settings;
  if (currency === null) throw new CurrencyMissingError();
  checkDay(day, settings, tx.now, "/firstDay");
  const { opening: previousOpening, turns: lockCount = 0 } =
    (await lockBankAccount(tx, buildingId)) ?? {};
  if (
    previousOpening?.day === day &&
    previousOpening.amount === amount &&
    previousOpening.currency === currency
  )
    return offsetEarlyRecords(tx, buildingId);
  const earlierTransfer = await transfers(tx).findOne(
    { buildingId, day: { $lt: day } },
    { sort: { day: 1 } },
  );
  if (earlierTransfer) throw new FirstDayTooLateError(earlierTransfer.day);
  const newOpening = { day, amount, currency };
  await bankAccounts(tx).updateOne(
    { _id: buildingId },
    { $set: { opening: newOpening } },
  );
  const key = `${buildingId}/${lockCount}`;
  await postEntries(tx, [
    ...(previousOpening
      ? [
          buildOpeningEntry(buildingId, `opening.bank_replaced/${key}`, {
            ...previousOpening,
            amount: -previousOpening.amount,
          }),
        ]
      : []),
    buildOpeningEntry(buildingId, `opening.bank/${key}`, newOpening),
  ]);
  await offsetEarlyRecords(tx, buildingId);
  if (previousOpening && day < previousOpening.day)
    await statements(tx).updateMany(
      { buildingId, beforeFirstDay: { $gt: 0 }, withdrawal: { $exists: false } },
      { $set: { uploadAgain: true, updatedAt: tx.now }, $inc: { version: 1 } },
    );
  tx.publish("bank_account.opened", { buildingId, ...newOpening });
}
