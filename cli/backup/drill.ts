/**
 * Tries a backup on a temporary MongoDB. It starts no node and uses neither MONGO_URL nor AMQP_URL, so it can't send
 * anything or disturb the live installation.
 */
import { rmSync, statfsSync } from "node:fs";
import { join, resolve } from "node:path";
import { MongoClient } from "mongodb";
import { HOUR_MS } from "#backbone/basics";
import { BIN_DIR, WORK_DIR } from "../installation/folders.ts";
import { claimDataDir } from "../installation/run-file.ts";
import { loadDataSettings } from "../servers/connect.ts";
import { mongoFolder, startMongod } from "../servers/mongod.ts";
import { stopLeftOver } from "../system/left-over.ts";
import { randomPort } from "../system/ports.ts";
import { onInterrupt } from "../terminal/interrupt.ts";
import { Report } from "../terminal/report.ts";
import { StartError, say, seconds } from "../terminal/say.ts";
import { checkRestored } from "./check-restored.ts";
import { filesOf, type Manifest, sumOf } from "./manifest.ts";
import { megabytes } from "./progress.ts";
import { restoreServices } from "./restore.ts";

/** For the temporary server's journal, and for the live servers on the same disk. */
const RESERVE_BYTES = 2e9;

/** @throws StartError if the backup fails it */
export async function runDrill(
  folder: string,
  manifest: Manifest,
  services: string[],
): Promise<void> {
  const since = performance.now();
  const dataDir = join(resolve(WORK_DIR, loadDataSettings().DATA_DIR), "drill");
  await claimDataDir(dataDir);
  const remove = async (path: string): Promise<void> => {
    await stopLeftOver(mongoFolder(dataDir), 0);
    rmSync(path, { recursive: true, force: true });
  };
  onInterrupt(() => remove(dataDir));
  const report = new Report(HOUR_MS);
  try {
    // What a killed drill has left.
    await remove(mongoFolder(dataDir));
    refuseLackOfSpace(dataDir, manifest);
    const { url } = await startMongod({
      dataDir,
      binDir: BIN_DIR,
      port: await randomPort(),
      requiresLogin: true,
    });
    await using client = new MongoClient(url);
    const copy = { client, prefix: manifest.prefix };
    await restoreServices({
      ...copy,
      folder,
      manifest,
      services,
      replace: false,
      skipNumbers: 0,
      lastly: async () => {},
    });
    await checkRestored(report, copy, services);
  } finally {
    await remove(dataDir);
  }
  if (report.faults > 0)
    throw new StartError(
      `The backup of ${manifest.at} has failed the drill`,
      "keep the earlier backups, and try them with --at",
    );
  say(
    `the backup of ${manifest.at} has passed the drill in ${seconds(since)}; the copy is deleted`,
  );
}

function refuseLackOfSpace(dataDir: string, { services }: Manifest): void {
  // Each document is also written to the oplog.
  const needed = 2 * sumOf(filesOf(Object.values(services).flat())).bytes + RESERVE_BYTES;
  const { bavail, bsize } = statfsSync(dataDir);
  if (bavail * bsize < needed)
    throw new StartError(
      `The drill needs ${megabytes(needed)} in ${dataDir}, but ${megabytes(bavail * bsize)} are free`,
      "run it with a DATA_DIR on another disk",
    );
}
