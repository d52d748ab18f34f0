/** Schedules the job that sends a building's payment reminders. */
import type { Tx } from "#backbone";

export const REMINDERS_DUE = "reminders-due";

/**
 * Sets the time of the building's next reminder check. Call it whenever an invoice may need a reminder earlier than
 * planned.
 */
export const scheduleReminders = (
  tx: Tx<"billing">,
  buildingId: string,
  dueAt: Date = tx.now,
): Promise<void> =>
  tx.reschedule({ kind: REMINDERS_DUE, key: buildingId, data: { buildingId }, dueAt });
