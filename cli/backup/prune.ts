/**
 * Deletes old backups. It keeps the number given with `--keep`, or fewer if the new backup would otherwise fill the
 * disk.
 */
import { globSync, rmSync, statfsSync, statSync } from "node:fs";
import { join } from "node:path";
import { StartError, say, warn } from "../terminal/say.ts";
import { filterBackupNames } from "./choose.ts";
import { listFolders } from "./folder.ts";
import { formatBytes } from "./progress.ts";

/**
 * The disk space that a backup must leave free, because MongoDB and RabbitMQ may use the same disk. RabbitMQ stops
 * accepting events below 200 MB, and Residents needs 300 MB to start.
 */
const RESERVE_BYTES = 500e6;

export type DiskSpace = Record<"bavail" | "blocks" | "bsize", number>;

export function removeOldBackups(backupsDir: string, keepCount: number): void {
  for (const name of filterBackupNames(listFolders(backupsDir)).slice(keepCount)) {
    rmSync(join(backupsDir, name), { recursive: true, force: true });
    say(`removed ${name}; the latest ${keepCount} backups are kept`);
  }
}

/**
 * Frees disk space while a backup is being written, by deleting the oldest backups until RESERVE_BYTES (or a quarter of
 * a small disk) are free again. The latest complete backup is never deleted. If the new backup is unlikely to fit even
 * without the older backups, none is deleted and the function throws.
 * @param mayDelete whether the user has allowed old backups to be deleted, with `--keep`
 * @throws StartError if not enough space can be freed
 */
export function ensureFreeSpace(
  backupsDir: string,
  unfinishedDir: string,
  mayDelete: boolean,
  measure: (folder: string) => DiskSpace = statfsSync,
): void {
  const { bavail, blocks, bsize } = measure(backupsDir);
  const reserveBytes = Math.min(RESERVE_BYTES, (blocks * bsize) / 4);
  let missingBytes = reserveBytes - bavail * bsize;
  if (missingBytes <= 0) return;
  const [latestBackup, ...olderBackups] = filterBackupNames(listFolders(backupsDir)).map(
    (name) => {
      const folder = join(backupsDir, name);
      return { name, folder, bytes: computeFolderSize(folder) };
    },
  );
  const remainingBytes = Math.max(
    0,
    (latestBackup?.bytes ?? 0) - computeFolderSize(unfinishedDir),
  );
  const reclaimableBytes = olderBackups.reduce((sum, { bytes }) => sum + bytes, 0);
  if (!mayDelete || reclaimableBytes < missingBytes + remainingBytes)
    throw new StartError(
      `Not enough space for the backup in ${backupsDir}, where ${formatBytes(reserveBytes)} must stay free; the incomplete backup was deleted`,
      "free some space, or choose another folder",
    );
  for (const { name, folder, bytes } of olderBackups.reverse()) {
    if (missingBytes <= 0) return;
    rmSync(folder, { recursive: true, force: true });
    warn(`removed ${name} early, because the disk is almost full`);
    missingBytes -= bytes;
  }
}

const computeFolderSize = (folder: string): number =>
  globSync("**/*.*", { cwd: folder }).reduce(
    (sum, file) => sum + statSync(join(folder, file)).size,
    0,
  );
