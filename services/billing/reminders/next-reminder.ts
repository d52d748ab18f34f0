/** When an overdue invoice is reminded next. Pure. */
import { morningAfter } from "../basics/days.ts";
import type { InvoiceDoc } from "../invoices/model.ts";

export type Reminded = Pick<
  InvoiceDoc,
  "dueAt" | "reminders" | "remindedAt" | "reopenedAt"
>;

export interface Reminder {
  at: Date;
  /** 1: the first reminder. */
  level: number;
  /** The last reminder once more, without a second fee, because the invoice was reopened after it. */
  isRepeat: boolean;
}

/** @returns undefined after the last one */
export function nextReminder(
  { dueAt, reminders, remindedAt, reopenedAt }: Reminded,
  reminderDays: readonly number[],
  timeZone: string,
): Reminder | undefined {
  if (dueAt === null || reminderDays.length === 0) return undefined;
  const morning = (time: Date | undefined, days: number): number =>
    time ? morningAfter(time, days, timeZone).getTime() : 0;
  // A manager who takes back a payment has the rest of the day to book the right one.
  const earliest = morning(reopenedAt, 1);
  const days = reminderDays[reminders];
  if (days === undefined)
    return reopenedAt && !(remindedAt && remindedAt >= reopenedAt)
      ? { at: new Date(earliest), level: reminders, isRepeat: true }
      : undefined;
  // After a late reminder the payer still has the usual time, instead of getting all others at once.
  const gap = days - (reminderDays[reminders - 1] ?? 0);
  const at = Math.max(morning(dueAt, days), morning(remindedAt, gap), earliest);
  return { at: new Date(at), level: reminders + 1, isRepeat: false };
}
