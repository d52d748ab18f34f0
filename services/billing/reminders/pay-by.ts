import { dayPlus, daysFrom } from "../basics/days.ts";

const USUAL_DAYS = 14;
/** The letter and the transfer need some days each. */
const FEWEST_DAYS = 5;

/** The day by which a reminder asks for the money: before the next reminder, if that leaves time to pay. Pure. */
export function choosePayBy(today: string, nextReminderOn: string | undefined): string {
  const left = nextReminderOn ? daysFrom(today, nextReminderOn) - 1 : USUAL_DAYS;
  return dayPlus(today, Math.max(FEWEST_DAYS, Math.min(USUAL_DAYS, left)));
}
