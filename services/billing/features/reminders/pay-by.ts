import { addDays, countDaysBetween } from "../../documents/basics/days.ts";

const MAX_DAYS_TO_PAY = 14;
/** A payer gets at least this many days, because both the letter and the bank transfer take a few days. */
const MIN_DAYS_TO_PAY = 5;

/**
 * Returns the payment deadline for a reminder. It is the day before the next reminder, but at least 5 and at most 14
 * days from today.
 */
export function choosePayBy(today: string, nextReminderOn: string | undefined): string {
  const daysLeft = nextReminderOn
    ? countDaysBetween(today, nextReminderOn) - 1
    : MAX_DAYS_TO_PAY;
  return addDays(today, Math.max(MIN_DAYS_TO_PAY, Math.min(MAX_DAYS_TO_PAY, daysLeft)));
}
