/**
 * Reads and sets the first day for which a building's bank account is kept in the books, and the account's balance at
 * the start of that day.
 */
import type { Static } from "typebox";
import type { Tx } from "#backbone";
import { bank, opening } from "../../books/ledger/accounts.ts";
import { credit, debit, type Entry, postEntries } from "../../books/ledger/postings.ts";
import type { DaySum } from "../../documents/bank-files/chain.ts";
import type { BankAccountSchema } from "../../documents/bank-files/contract.ts";
import { FirstDayTooLateError } from "../../documents/bank-files/errors.ts";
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
import { loadStatementChain, MAX_DIFFERENCES } from "./reconcile.ts";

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
  lines: [debit(bank(buildingId), amount), credit(opening(buildingId), amount)],
  subject: { type: "account", id: buildingId },
  currency,
  buildingId,
  movedOn: day,
});

/**
 * Sets the first day and the opening balance of a building's bank account, and posts the balance to the ledger. A
 * previous opening balance is reversed.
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
    return;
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
  if (previousOpening && day < previousOpening.day)
    await statements(tx).updateMany(
      { buildingId, beforeFirstDay: { $gt: 0 }, withdrawal: { $exists: false } },
      { $set: { uploadAgain: true, updatedAt: tx.now }, $inc: { version: 1 } },
    );
  tx.publish("bank_account.opened", { buildingId, ...newOpening });
}
