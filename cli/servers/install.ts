/** What the installations of MongoDB and RabbitMQ share: one lock, and conda-forge. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { withLock } from "../system/lock.mjs";
import { lastLine, runToEnd } from "../system/processes.ts";
import { say } from "../terminal/say.ts";

/** One installation at a time. `install` must first check whether another start has done its work meanwhile. */
export const installAlone = <T>(binDir: string, install: () => Promise<T>): Promise<T> =>
  withLock(join(binDir, "install.lock"), install, (holder) => {
    if (Number(holder) !== process.pid)
      say(`waiting for the installation by process ${holder}`);
  });

/** Replaces the folder `prefix` by an environment with this package. @returns the reason if that failed */
export async function condaInstall(
  prefix: string,
  name: string,
): Promise<string | undefined> {
  rmSync(prefix, { recursive: true, force: true });
  const { code, output } = await runToEnd("micromamba", [
    "create",
    "--yes",
    "--quiet",
    "--prefix",
    prefix,
    "--override-channels",
    "--channel",
    "conda-forge",
    name,
  ]);
  return code === 0 ? undefined : lastLine(output);
}
