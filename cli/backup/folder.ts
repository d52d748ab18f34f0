/** Helpers for the folder that contains the backups. They clean up incomplete backups and explain disk errors. */
import { readdirSync, rmSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { getField } from "#backbone/basics";
import { findCommand } from "../installation/holder.ts";
import { StartError, say } from "../terminal/say.ts";

const UNFINISHED_PREFIX = `unfinished-${hostname()}-`;

export const getUnfinishedName = (): string => `${UNFINISHED_PREFIX}${process.pid}`;

/** Deletes the incomplete backups that were started on this machine by a process that has since died. */
export function removeUnfinished(backupsDir: string): void {
  for (const name of listFolders(backupsDir)) {
    const pid = name.startsWith(UNFINISHED_PREFIX)
      ? Number(name.slice(UNFINISHED_PREFIX.length))
      : 0;
    if (!(pid > 0) || findCommand(pid)) continue;
    rmSync(join(backupsDir, name), { recursive: true, force: true });
    say(`removed ${name}, an incomplete backup`);
  }
}

export function listFolders(folder: string): string[] {
  try {
    const entries = readdirSync(folder, { withFileTypes: true });
    return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
  } catch {
    return [];
  }
}

/**
 * The error codes for a lack of disk space. Exceeded quotas and file size limits are included, because they have the
 * same effect.
 */
const NO_SPACE_CODES = ["ENOSPC", "EDQUOT", "EFBIG"];

/**
 * Converts a backup's file system error into an error that tells the user what to do, if the disk is full or the
 * backup's folder already exists. Returns undefined for any other error.
 */
export function toDiskError(error: unknown, backupsDir: string): StartError | undefined {
  const code = String(getField(error, "code"));
  if (NO_SPACE_CODES.includes(code))
    return new StartError(
      `Not enough space for the backup in ${backupsDir} (${code}); the incomplete backup was deleted`,
      "free some space, or choose another folder",
    );
  if (code === "ENOTEMPTY")
    return new StartError(
      `${backupsDir} already contains a backup of this second`,
      "use that one, or run it again",
    );
  return undefined;
}
