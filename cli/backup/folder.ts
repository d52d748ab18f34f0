/** The folder with the backups: incomplete backups, and errors of the disk. */
import { readdirSync, rmSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { partOf } from "#backbone/basics";
import { findCommand } from "../installation/holder.ts";
import { StartError, say } from "../terminal/say.ts";

const UNFINISHED = `unfinished-${hostname()}-`;

export const unfinishedName = (): string => `${UNFINISHED}${process.pid}`;

/** Only backups of this machine whose process has died. */
export function removeUnfinished(to: string): void {
  for (const name of foldersIn(to)) {
    const pid = name.startsWith(UNFINISHED) ? Number(name.slice(UNFINISHED.length)) : 0;
    if (!(pid > 0) || findCommand(pid)) continue;
    rmSync(join(to, name), { recursive: true, force: true });
    say(`removed ${name}, an incomplete backup`);
  }
}

export function foldersIn(folder: string): string[] {
  try {
    const entries = readdirSync(folder, { withFileTypes: true });
    return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
  } catch {
    return [];
  }
}

/** Includes file size limits, which have the same effect. */
const NO_ROOM = ["ENOSPC", "EDQUOT", "EFBIG"];

/** @returns undefined if the disk is not the cause */
export function diskFault(error: unknown, to: string): StartError | undefined {
  const code = String(partOf(error, "code"));
  if (NO_ROOM.includes(code))
    return new StartError(
      `Not enough space for the backup in ${to} (${code}); the incomplete backup was deleted`,
      "free some space, or choose another folder",
    );
  if (code === "ENOTEMPTY")
    return new StartError(
      `${to} already contains a backup of this second`,
      "use that one, or run it again",
    );
  return undefined;
}
