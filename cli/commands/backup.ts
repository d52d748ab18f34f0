/**
 * `npm run backup -- --to FOLDER`: all databases of DB_PREFIX as of one moment, while the cluster keeps running.
 *
 *   --to FOLDER     folder for the backups; each gets a subfolder named after its moment
 *   --keep N        delete all but the latest N backups afterwards, and older ones earlier if the disk is almost full
 *   MONGO_URL       default: the server of `npm start`, or its data if nothing is running
 */
import { hostname } from "node:os";
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { VERSION } from "#shared/node/version";
import { recordBackup, recordBackupFailure } from "../../services/ops/backups.ts";
import { removeOldBackups } from "../backup/prune.ts";
import { takeBackup } from "../backup/take.ts";
import { commandLine } from "../installation/command-line.ts";
import { CANCEL_BACKUP_SIGNAL } from "../installation/run-file.ts";
import { connectToMongo } from "../servers/connect.ts";
import { onInterrupt } from "../terminal/interrupt.ts";
import { describeFailure, run, StartError, say, warn } from "../terminal/say.ts";

run(async () => {
  const { to, keep } = readArguments();
  const abortController = new AbortController();
  process.on(CANCEL_BACKUP_SIGNAL, () =>
    abortController.abort(
      new StartError(
        "The service is starting and needs the data, so the incomplete backup was deleted",
        "run the backup again; the nightly one does so by itself",
      ),
    ),
  );
  const backupDone = backUp(resolve(to), keep !== undefined, abortController.signal);
  onInterrupt(async () => {
    abortController.abort();
    say("interrupted; the incomplete backup was deleted");
    await backupDone.catch(() => {});
  });
  await backupDone;
  if (keep !== undefined) removeOldBackups(resolve(to), keep);
  process.exit(0);
});

async function backUp(
  backupsDir: string,
  mayDelete: boolean,
  signal: AbortSignal,
): Promise<void> {
  const { client, prefix, close } = await connectToMongo({ mayBeNew: false });
  const opsDb = client.db(`${prefix}_ops`);
  try {
    const { folder, manifest } = await takeBackup({
      client,
      prefix,
      backupsDir,
      product: VERSION,
      mayDelete,
      signal,
    });
    if (!manifest.services.ops) return;
    const backup = { at: new Date(manifest.at), place: { host: hostname(), folder } };
    await recordBackup(opsDb, backup).catch(() =>
      warn(
        `The backup is complete, but its time could not be recorded for monitoring; the user needs readWrite on ${prefix}_ops`,
      ),
    );
  } catch (error) {
    const failure = { at: new Date(), reason: describeFailure(error) };
    // If the backup's failure can't be recorded, that second error is ignored. Monitoring still raises an alarm later,
    // when the latest backup gets too old.
    if (!signal.aborted) await recordBackupFailure(opsDb, failure).catch(() => {});
    throw error;
  } finally {
    await close();
  }
}

function readArguments(): { to: string; keep: number | undefined } {
  const { values } = parseArgs({
    options: { to: { type: "string" }, keep: { type: "string" } },
  });
  if (!values.to)
    throw new StartError("--to is missing", commandLine("backup", "--to FOLDER"));
  if (values.keep === undefined) return { to: values.to, keep: undefined };
  if (!/^[1-9]\d{0,4}$/.test(values.keep))
    throw new StartError(
      `--keep ${values.keep} is not a valid number`,
      "use the number of backups to keep, 1 or more",
    );
  return { to: values.to, keep: Number(values.keep) };
}
