/**
 * Decides when a payer gets the next reminder for their overdue debts, or why that reminder has to wait. The functions
 * are pure.
 */
import type { Static } from "typebox";
import type { AccountDoc } from "../../books/payers/account.ts";
import type { ItemDoc } from "../../books/payers/item.ts";
import { morningAfter } from "../../documents/basics/days.ts";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import type { WaitSchema } from "./contract.ts";
import {
  computeNextReminder,
  type Reminder,
  type ReminderHistory,
} from "./next-reminder.ts";

export type WaitReason = Static<typeof WaitSchema>;

/** An overdue invoice, or an unpaid debt without an invoice, such as an opening balance. */
export interface OverdueDebt extends ReminderHistory {
  id: string;
  kind: "invoice" | Exclude<ItemDoc["kind"], "receipt" | "credit_note">;
  accountId: string;
  currency: string;
  rest: number;
  /** The day on which the debt arose. A punctual payment would have arrived between this day and `dueOn`. */
  since: string;
  dueOn: string;
  /** The day of the last reminder for this debt. */
  remindedOn?: string | undefined;
  /** The overdue invoice. It is absent for a debt without an invoice, such as an opening balance. */
  invoice?: Pick<
    InvoiceDoc,
    "_id" | "version" | "number" | "payerId" | "source" | "unitId" | "buyer"
  >;
  isFee: boolean;
  /**
   * True while an online payment for this debt is being processed. A direct debit can take days, and the payer is not
   * reminded in that time.
   */
  isProcessing: boolean;
}

/** How completely the building's bank statements are imported and matched. */
export interface BankState {
  /** The last day that the imported statements cover. */
  bookedUntil: string;
  /**
   * The ranges of days for which a bank statement is missing. A gap is detected when a statement's opening balance
   * differs from the previous statement's closing balance.
   */
  gaps: readonly { from: string; to: string }[];
  /** The days with incoming transfers that are not matched yet, and so may be a debtor's payment. */
  undecidedDays: readonly string[];
}

/**
 * Returns why a reminder must wait, because the payer may have paid without the books showing it yet. Returns null if
 * the reminder can be sent.
 * @param bankState null if reminders don't wait for bank statements
 */
export function findWaitReason(
  { isProcessing, since, dueOn, remindedOn }: OverdueDebt,
  bankState: BankState | null,
): WaitReason | null {
  if (isProcessing) return "payment";
  if (!bankState) return null;
  if (bankState.bookedUntil <= (remindedOn ?? dueOn)) return "statement";
  // A payer may pay in response to a reminder, so after the first reminder, the days after the due day are checked too.
  const until = remindedOn ? bankState.bookedUntil : dueOn;
  if (bankState.gaps.some(({ from, to }) => from <= until && to >= since)) return "gap";
  return bankState.undecidedDays.some((day) => day >= since && day <= until)
    ? "transfers"
    : null;
}

export interface ReminderStep extends Reminder {
  debt: OverdueDebt;
  wait: WaitReason | null;
}

/**
 * The minimum number of days between two scheduled reminders to one payer. If the building has set a shorter interval
 * between its reminders, that interval applies instead.
 */
const MIN_DAYS_BETWEEN_REMINDERS = 7;

/**
 * Creates a function that takes the debts of one payer account, and returns the next reminder for each debt, the
 * earliest first.
 */
export function createPlanner(
  reminderDays: readonly number[],
  timeZone: string,
  bankState: BankState | null,
): (debts: readonly OverdueDebt[]) => ReminderStep[] {
  const intervals = reminderDays.map(
    (days, index) => days - (reminderDays[index - 1] ?? 0),
  );
  const minGapDays = Math.min(MIN_DAYS_BETWEEN_REMINDERS, ...intervals);
  // Cache the results, because time zone calculations are slow, and invoices that were issued together have the same
  // dates.
  const cache = new Map<string, Reminder | undefined>();
  function findNext(debt: OverdueDebt, lastReminderTime: number): Reminder | undefined {
    const { dueAt, reminders, remindedAt, reopenedAt } = debt;
    const key = JSON.stringify([
      dueAt,
      reminders,
      remindedAt,
      reopenedAt,
      lastReminderTime,
    ]);
    if (!cache.has(key)) {
      const next = computeNextReminder(debt, reminderDays, timeZone);
      const earliestAt = morningAfter(new Date(lastReminderTime), minGapDays, timeZone);
      cache.set(key, next && next.at < earliestAt ? { ...next, at: earliestAt } : next);
    }
    return cache.get(key);
  }
  return (debts) => {
    const lastReminderTime = findLastReminder(debts)?.getTime() ?? 0;
    // An unpaid reminder fee triggers a reminder only if it is the payer's only kind of debt. Otherwise it is just
    // listed in the reminders for the other debts.
    const nonFeeDebts = debts.filter(({ isFee }) => !isFee);
    return (nonFeeDebts.length > 0 ? nonFeeDebts : debts)
      .flatMap((debt) => {
        const next = findNext(debt, lastReminderTime);
        return next ? { ...next, debt, wait: findWaitReason(debt, bankState) } : [];
      })
      .sort((a, b) => a.at.getTime() - b.at.getTime());
  };
}

export function findLastReminder(debts: readonly OverdueDebt[]): Date | undefined {
  const latestTime = Math.max(0, ...debts.map((debt) => debt.remindedAt?.getTime() ?? 0));
  return latestTime > 0 ? new Date(latestTime) : undefined;
}

/**
 * Returns the debts that a reminder lists: the debts from earlier reminders, and the debts that are certainly unpaid. A
 * debt whose online payment is being processed is left out.
 */
export const listRemindableDebts = (
  debts: readonly OverdueDebt[],
  bankState: BankState | null,
): OverdueDebt[] =>
  debts.filter(
    (debt) =>
      !debt.isProcessing && (debt.remindedAt || findWaitReason(debt, bankState) === null),
  );

/**
 * Returns true if a paper reminder must be posted, because a reminder was recorded after the last letter (`letterAt`).
 * Call it for payers who have neither a user account nor an e-mail address.
 */
export const isLetterDue = (
  { letterAt = new Date(0) }: Pick<AccountDoc, "letterAt">,
  debts: readonly OverdueDebt[],
): boolean => debts.some(({ remindedAt }) => remindedAt && remindedAt > letterAt);
