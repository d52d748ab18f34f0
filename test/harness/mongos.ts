/** Finds `mongos`, the router of a sharded MongoDB. Only tests and benchmarks need it. */
import { existsSync, realpathSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { installAtomically, withInstallLock } from "../../cli/servers/install.ts";
import { findMongod } from "../../cli/servers/mongod-binary.ts";
import { prepareDownload } from "../../cli/servers/mongod-download.ts";
import { readMongodVersion } from "../../cli/servers/mongod-program.ts";
import { describeFailure, StartError } from "../../cli/terminal/say.ts";

/**
 * Returns the path of `mongos`. A system package installs it next to `mongod`. Otherwise MongoDB's archive is
 * downloaded again, because the product's own download keeps only `mongod`.
 */
export async function findMongos(binDir: string): Promise<string> {
  const mongod = await findMongod(binDir);
  const siblingPath = join(dirname(realpathSync(mongod)), "mongos");
  if (existsSync(siblingPath)) return siblingPath;
  const version = await readMongodVersion(mongod);
  const link = join(binDir, `mongos-${version}`);
  await withInstallLock(binDir, async () => {
    if (!existsSync(link))
      await installAtomically(link, (targetFolder) => download(version, targetFolder));
  }).catch((error: unknown) => {
    throw new StartError(
      `mongos is missing (${describeFailure(error)})`,
      `install it as ${siblingPath}`,
    );
  });
  return link;
}

async function download(version: string, folder: string): Promise<string> {
  const { MongoBinaryDownload } = await import(
    "mongodb-memory-server-core/lib/util/MongoBinaryDownload.js"
  );
  const downloader = new MongoBinaryDownload(await prepareDownload(version, folder));
  const archive = await downloader.startDownload();
  const mongos = join(folder, "mongos");
  await downloader.extractTarGz(archive, mongos, (name) => name.endsWith("bin/mongos"));
  rmSync(archive);
  return mongos;
}
