/** Decides when a payer is reminded of their whole account, or what the reminder waits for. Pure. */
import type { Static } from "typebox";
import { morningAfter } from "../basics/days.ts";
import type { InvoiceDoc } from "../invoices/model.ts";
import type { AccountDoc } from "../payers/account.ts";
import type { ItemDoc } from "../payers/item.ts";
import type { WaitSchema } from "./contract.ts";
import { nextReminder, type Reminded, type Reminder } from "./next-reminder.ts";

export type Wait = Static<typeof WaitSchema>;

/** An overdue invoice, or a debt that is no invoice. */
export interface Overdue extends Reminded {
  id: string;
  kind: "invoice" | Exclude<ItemDoc["kind"], "receipt" | "credit_note">;
  accountId: string;
  currency: string;
  rest: number;
  /** The days between which a punctual payment would have come. */
  since: string;
  dueOn: string;
  /** The day of its last reminder. */
  remindedOn?: string | undefined;
  /** Absent for a debt that is no invoice. */
  invoice?: Pick<
    InvoiceDoc,
    "_id" | "version" | "number" | "payerId" | "source" | "unitId" | "buyer"
  >;
  isFee: boolean;
  /** A debit can take days, during which the payer has done all they can. */
  isProcessing: boolean;
}

/** What the books know of the building's bank account. */
export interface BankState {
  /** The last day of its statements. */
  bookedUntil: string;
  /** The days between two statements whose balances do not meet. */
  gaps: readonly { from: string; to: string }[];
  /** The days of the credits that nobody has decided. */
  undecidedDays: readonly string[];
}

/** Why the payment may have come although the books lack it. @param bank null: statements do not count */
export function findWait(
  { isProcessing, since, dueOn, remindedOn }: Overdue,
  bank: BankState | null,
): Wait | null {
  if (isProcessing) return "payment";
  if (!bank) return null;
  if (bank.bookedUntil <= (remindedOn ?? dueOn)) return "statement";
  // A reminder is answered after its day, so any later money may be the payer's.
  const until = remindedOn ? bank.bookedUntil : dueOn;
  if (bank.gaps.some(({ from, to }) => from <= until && to >= since)) return "gap";
  return bank.undecidedDays.some((day) => day >= since && day <= until)
    ? "transfers"
    : null;
}

export interface Step extends Reminder {
  debt: Overdue;
  wait: Wait | null;
}

/** Two planned reminders to one payer lie this far apart, unless the building's own intervals are shorter. */
const QUIET_DAYS = 7;

/** @returns a function that lists the next step of each of an account's debts, the earliest first */
export function createPlanner(
  reminderDays: readonly number[],
  timeZone: string,
  bank: BankState | null,
): (debts: readonly Overdue[]) => Step[] {
  const intervals = reminderDays.map((days, at) => days - (reminderDays[at - 1] ?? 0));
  const quietDays = Math.min(QUIET_DAYS, ...intervals);
  // Time zones are slow, and the invoices of a run have the same dates.
  const known = new Map<string, Reminder | undefined>();
  function findNext(debt: Overdue, lastAt: number): Reminder | undefined {
    const { dueAt, reminders, remindedAt, reopenedAt } = debt;
    const key = JSON.stringify([dueAt, reminders, remindedAt, reopenedAt, lastAt]);
    if (!known.has(key)) {
      const next = nextReminder(debt, reminderDays, timeZone);
      const quiet = morningAfter(new Date(lastAt), quietDays, timeZone);
      known.set(key, next && next.at < quiet ? { ...next, at: quiet } : next);
    }
    return known.get(key);
  }
  return (debts) => {
    const lastAt = findLastReminder(debts)?.getTime() ?? 0;
    // A fee is listed with the debts that it is about, and causes reminders only when it is all that is left.
    const others = debts.filter(({ isFee }) => !isFee);
    return (others.length > 0 ? others : debts)
      .flatMap((debt) => {
        const next = findNext(debt, lastAt);
        return next ? { ...next, debt, wait: findWait(debt, bank) } : [];
      })
      .sort((a, b) => a.at.getTime() - b.at.getTime());
  };
}

export function findLastReminder(debts: readonly Overdue[]): Date | undefined {
  const last = Math.max(0, ...debts.map((one) => one.remindedAt?.getTime() ?? 0));
  return last > 0 ? new Date(last) : undefined;
}

/** What a reminder names: the debts of earlier ones, and those that are surely unpaid. */
export const listProven = (
  debts: readonly Overdue[],
  bank: BankState | null,
): Overdue[] =>
  debts.filter(
    (debt) => !debt.isProcessing && (debt.remindedAt || findWait(debt, bank) === null),
  );

/** For a payer whom no message reaches. */
export const isLetterDue = (
  { letterAt = new Date(0) }: Pick<AccountDoc, "letterAt">,
  debts: readonly Overdue[],
): boolean => debts.some(({ remindedAt }) => remindedAt && remindedAt > letterAt);
