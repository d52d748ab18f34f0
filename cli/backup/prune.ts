/** Deletes old backups: those beyond `--keep`, and more of them if the new one would otherwise fill the disk. */
import { globSync, rmSync, statfsSync, statSync } from "node:fs";
import { join } from "node:path";
import { StartError, say, warn } from "../terminal/say.ts";
import { backupsAmong } from "./choose.ts";
import { foldersIn } from "./folder.ts";
import { megabytes } from "./progress.ts";

/** The servers may share the disk. RabbitMQ stops accepting events at 200 MB, and a start needs 300 MB. */
const RESERVE_BYTES = 500e6;

export type DiskSpace = Record<"bavail" | "blocks" | "bsize", number>;

export function removeEarlier(to: string, keep: number): void {
  for (const name of backupsAmong(foldersIn(to)).slice(keep)) {
    rmSync(join(to, name), { recursive: true, force: true });
    say(`removed ${name}; the latest ${keep} backups are kept`);
  }
}

/**
 * Called while a backup is being written. Deletes the oldest backups until the reserve is free again, but never the
 * latest, and none if the new one is unlikely to fit even then.
 * @param mayDelete whether the user has asked for old backups to be deleted
 * @throws StartError if the reserve can't be kept
 */
export function keepReserve(
  to: string,
  unfinished: string,
  mayDelete: boolean,
  measure: (folder: string) => DiskSpace = statfsSync,
): void {
  const { bavail, blocks, bsize } = measure(to);
  const reserve = Math.min(RESERVE_BYTES, (blocks * bsize) / 4);
  let missing = reserve - bavail * bsize;
  if (missing <= 0) return;
  const [latest, ...older] = backupsAmong(foldersIn(to)).map((name) => {
    const folder = join(to, name);
    return { name, folder, bytes: sumFiles(folder) };
  });
  const toCome = Math.max(0, (latest?.bytes ?? 0) - sumFiles(unfinished));
  const gain = older.reduce((sum, { bytes }) => sum + bytes, 0);
  if (!mayDelete || gain < missing + toCome)
    throw new StartError(
      `Not enough space for the backup in ${to}, where ${megabytes(reserve)} must stay free; the incomplete backup was deleted`,
      "free some space, or choose another folder",
    );
  for (const { name, folder, bytes } of older.reverse()) {
    if (missing <= 0) return;
    rmSync(folder, { recursive: true, force: true });
    warn(`removed ${name} early, because the disk is almost full`);
    missing -= bytes;
  }
}

const sumFiles = (folder: string): number =>
  globSync("**/*.*", { cwd: folder }).reduce(
    (sum, file) => sum + statSync(join(folder, file)).size,
    0,
  );
