/** Decides when a nightly backup is due. */
import { findLatestBackupName, toBackupName } from "./choose.ts";

/**
 * Returns whether no backup has been taken since the most recent 04:15 in the process's time zone. So if the machine
 * was off at 04:15, the backup is still due later that day.
 * @param names the names of the subfolders in the backups' folder
 */
export function isBackupDue(names: readonly string[], now: Date): boolean {
  const lastDueTime = new Date(now);
  lastDueTime.setHours(4, 15, 0, 0);
  if (lastDueTime > now) lastDueTime.setDate(lastDueTime.getDate() - 1);
  return (
    (findLatestBackupName(names, undefined) ?? "") <
    toBackupName(lastDueTime.toISOString())
  );
}
