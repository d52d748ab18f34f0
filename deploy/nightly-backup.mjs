/**
 * The main process of the container `backup`: each night it saves into BACKUP_FOLDER, and keeps the latest BACKUP_KEEP.
 * With `--health` it is the container's health check, which fails if a backup is two hours late.
 */
import { fork } from "node:child_process";
import { listFolders } from "../cli/backup/folder.ts";
import { isBackupDue } from "../cli/backup/schedule.ts";
import { canServeAllRequests, fetchReadiness } from "../cli/supervisor/readiness.ts";

const MINUTE = 60_000;
const { BACKUP_FOLDER: folder, BACKUP_KEEP: keep, GATEWAY_URL: gateway } = process.env;
const wasDue = (agoMs) => isBackupDue(listFolders(folder), new Date(Date.now() - agoMs));

if (process.argv.includes("--health")) process.exit(wasDue(120 * MINUTE) ? 1 : 0);

let backup;
let notBefore = 0;

/** Before the very first backup, the services must have made their databases. One that never starts must not prevent it. */
const isTooEarly = async () =>
  gateway &&
  listFolders(folder).length === 0 &&
  performance.now() < 30 * MINUTE &&
  !canServeAllRequests(await fetchReadiness(gateway));

async function backUpIfDue() {
  if ((await isTooEarly()) || backup || Date.now() < notBefore || !wasDue(0)) return;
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
    notBefore = Number.POSITIVE_INFINITY;
    backup?.kill(signal);
  });
await backUpIfDue();
