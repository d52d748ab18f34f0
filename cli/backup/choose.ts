/** Selects a backup in a folder: the latest, or the latest before a given time. */
import { join } from "node:path";
import { StartError } from "../terminal/say.ts";
import { listFolders } from "./folder.ts";

/**
 * Matches the name of a backup's folder, such as `2026-12-18T20-15-03Z`. The time has hyphens because some file systems
 * don't allow colons.
 */
const BACKUP_NAME = /^(\d{4}-\d\d-\d\dT\d\d)-(\d\d)-(\d\d)Z$/;

export const toBackupName = (isoTime: string): string =>
  `${isoTime.slice(0, 19).replaceAll(":", "-")}Z`;
const parseBackupTime = (name: string): number =>
  Date.parse(name.replace(BACKUP_NAME, "$1:$2:$3Z"));

/** Returns the folder names that belong to complete backups, with the latest backup first. */
export const filterBackupNames = (names: readonly string[]): string[] =>
  names
    .filter((name) => BACKUP_NAME.test(name))
    .sort()
    .reverse();

/**
 * Returns the name of the latest backup taken at or before `maxTime`, or undefined if there is none. Without `maxTime`,
 * all backups count.
 */
export const findLatestBackupName = (
  names: readonly string[],
  maxTime: Date | undefined,
): string | undefined =>
  filterBackupNames(names).find(
    (name) => maxTime === undefined || parseBackupTime(name) <= maxTime.getTime(),
  );

/**
 * Returns the folder of the backup to restore: the latest backup in `from` up to `maxTime`, or `from` itself if it has
 * no backups as subfolders.
 * @param from the folder of one backup, or the folder that contains all backups
 * @throws StartError if all backups are later than `maxTime`
 */
export function chooseBackup(from: string, maxTime: Date | undefined): string {
  const names = listFolders(from);
  const backupName = findLatestBackupName(names, maxTime);
  if (backupName) return join(from, backupName);
  const backupNames = filterBackupNames(names);
  if (maxTime && backupNames.length > 0)
    throw new StartError(
      `${from} has no backup of ${maxTime.toISOString()} or before`,
      `the earliest one is ${backupNames.at(-1)}`,
    );
  return from;
}
