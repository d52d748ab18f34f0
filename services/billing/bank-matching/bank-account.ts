/** The day from which the books follow a building's bank account, and its balance at the start of that day. */
import type { Static } from "typebox";
import type { Tx } from "#backbone";
import type { DaySum } from "../bank-files/chain.ts";
import type { BankAccountSchema } from "../bank-files/contract.ts";
import { FirstDayTooLateError } from "../bank-files/errors.ts";
import {
  type BankOpening,
  bankAccounts,
  lockBankAccount,
  statements,
  transfers,
} from "../bank-files/repository.ts";
import { CurrencyMissingError } from "../invoices/errors.ts";
import { findSettings } from "../invoices/repository.ts";
import { checkDay } from "../invoices/settings.ts";
import { bank, opening } from "../ledger/accounts.ts";
import { credit, debit, type Entry, postEntries } from "../ledger/postings.ts";
import { loadChain, MAX_DIFFERENCES } from "./reconcile.ts";

export async function loadBankAccount(
  tx: Tx<"billing">,
  buildingId: string,
): Promise<Static<typeof BankAccountSchema>> {
  const { opening: set, bankDays, transfers, breaks } = await loadChain(tx, buildingId);
  const [firstDay] = [bankDays[0], transfers[0]].flatMap((one) => one?.day ?? []).sort();
  const lacking = breaks.find(({ kind }) => kind === "opening")?.amount ?? 0;
  return {
    buildingId,
    firstDay: set?.day ?? null,
    openingBalance: set?.amount ?? null,
    differences: breaks.slice(-MAX_DIFFERENCES),
    suggestion:
      firstDay && bankDays.length > 0
        ? { firstDay, openingBalance: (set?.amount ?? 0) + lacking }
        : null,
  };
}

const toEntry = (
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

/** Replaces an earlier opening balance. @throws CurrencyMissingError, DayAheadError, FirstDayTooLateError */
export async function openBankAccount(
  tx: Tx<"billing">,
  buildingId: string,
  { day, amount }: DaySum,
): Promise<void> {
  const settings = await findSettings(tx, buildingId);
  const { currency } = settings;
  if (currency === null) throw new CurrencyMissingError();
  checkDay(day, settings, tx.now, "/firstDay");
  const { opening: before, turns = 0 } = (await lockBankAccount(tx, buildingId)) ?? {};
  if (before?.day === day && before.amount === amount && before.currency === currency)
    return;
  const earlier = await transfers(tx).findOne(
    { buildingId, day: { $lt: day } },
    { sort: { day: 1 } },
  );
  if (earlier) throw new FirstDayTooLateError(earlier.day);
  const after = { day, amount, currency };
  await bankAccounts(tx).updateOne({ _id: buildingId }, { $set: { opening: after } });
  const key = `${buildingId}/${turns}`;
  await postEntries(tx, [
    ...(before
      ? [
          toEntry(buildingId, `opening.bank_replaced/${key}`, {
            ...before,
            amount: -before.amount,
          }),
        ]
      : []),
    toEntry(buildingId, `opening.bank/${key}`, after),
  ]);
  if (before && day < before.day)
    await statements(tx).updateMany(
      { buildingId, beforeFirstDay: { $gt: 0 }, withdrawal: { $exists: false } },
      { $set: { uploadAgain: true, updatedAt: tx.now }, $inc: { version: 1 } },
    );
  tx.publish("bank_account.opened", { buildingId, ...after });
}
