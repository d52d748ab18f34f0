/**
 * The main process of the container `backup`: each night it saves into BACKUP_FOLDER, and keeps the latest BACKUP_KEEP.
 * With `--health` it is the container's health check, which fails if a backup is two hours late.
 */
import { fork } from "node:child_process";
import { foldersIn } from "../cli/backup/folder.ts";
import { isBackupDue } from "../cli/backup/schedule.ts";

const MINUTE = 60_000;
const { BACKUP_FOLDER: folder, BACKUP_KEEP: keep } = process.env;
const wasDue = (agoMs) => isBackupDue(foldersIn(folder), new Date(Date.now() - agoMs));

if (process.argv.includes("--health")) process.exit(wasDue(120 * MINUTE) ? 1 : 0);

let backup;
let notBefore = 0;

function backUpIfDue() {
  if (backup || Date.now() < notBefore || !wasDue(0)) return;
  const script = new URL("../cli/commands/backup.ts", import.meta.url);
  backup = fork(script, ["--to", folder, "--keep", keep]).on("exit", (code) => {
    backup = undefined;
    notBefore = Date.now() + 30 * MINUTE;
    if (code !== 0)
      console.error("✗ The backup has failed; the next try is in 30 minutes.");
  });
}

const timer = setInterval(backUpIfDue, MINUTE);
for (const signal of ["SIGINT", "SIGTERM"])
  process.on(signal, () => {
    clearInterval(timer);
    backup?.kill(signal);
  });
backUpIfDue();
