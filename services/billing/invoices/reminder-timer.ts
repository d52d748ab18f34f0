/** Sets a building's timer for reminders. */
import type { Tx } from "#backbone";

export const REMINDERS_DUE = "reminders-due";

/** Call it whenever an invoice may need a reminder earlier than was planned. */
export const scheduleReminders = (
  tx: Tx<"billing">,
  buildingId: string,
  dueAt: Date = tx.now,
): Promise<void> =>
  tx.reschedule({ kind: REMINDERS_DUE, key: buildingId, data: { buildingId }, dueAt });
