/** When a nightly backup is due. Pure. */
import { latestBefore, nameOf } from "./choose.ts";

/**
 * Whether there is no backup since it was last 04:15 in the process's time zone, so a missed night is made up for.
 * @param names of the folders among the backups
 */
export function isBackupDue(names: readonly string[], now: Date): boolean {
  const due = new Date(now);
  due.setHours(4, 15, 0, 0);
  if (due > now) due.setDate(due.getDate() - 1);
  return (latestBefore(names, undefined) ?? "") < nameOf(due.toISOString());
}
