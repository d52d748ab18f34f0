/** Computes when the next reminder for an overdue invoice is due. The function is pure. */
import { morningAfter } from "../../documents/basics/days.ts";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";

export type ReminderHistory = Pick<
  InvoiceDoc,
  "dueAt" | "reminders" | "remindedAt" | "reopenedAt"
>;

export interface Reminder {
  at: Date;
  /** The number of the reminder, which is 1 for the first. */
  level: number;
  /**
   * True if the last reminder is sent once more, without another fee, because the invoice became unpaid again after
   * that reminder.
   */
  isRepeat: boolean;
}

/** Returns the time and the level of an invoice's next reminder, or undefined if no further reminder is due. */
export function computeNextReminder(
  { dueAt, reminders, remindedAt, reopenedAt }: ReminderHistory,
  reminderDays: readonly number[],
  timeZone: string,
): Reminder | undefined {
  if (dueAt === null || reminderDays.length === 0) return undefined;
  const getMorningAfter = (time: Date | undefined, days: number): number =>
    time ? morningAfter(time, days, timeZone).getTime() : 0;
  // After a payment is reversed, wait until the next morning, so that the manager has time to record the right payment.
  const earliest = getMorningAfter(reopenedAt, 1);
  const days = reminderDays[reminders];
  if (days === undefined)
    return reopenedAt && !(remindedAt && remindedAt >= reopenedAt)
      ? { at: new Date(earliest), level: reminders, isRepeat: true }
      : undefined;
  // Keep the usual interval after a reminder that was sent late, instead of sending the following reminders at once.
  // With `[7, 21]`, the second reminder comes at least 14 days after the first.
  const gap = days - (reminderDays[reminders - 1] ?? 0);
  const at = Math.max(
    getMorningAfter(dueAt, days),
    getMorningAfter(remindedAt, gap),
    earliest,
  );
  return { at: new Date(at), level: reminders + 1, isRepeat: false };
}
