/** What the installations of MongoDB and RabbitMQ share: one lock, a safe way to replace them, and conda-forge. */
import { existsSync, realpathSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { withLock } from "../system/lock.mjs";
import { describeEnd, runToEnd } from "../system/processes.ts";
import { say } from "../terminal/say.ts";

/** Shorter than the patience of those who wait for the lock. */
export const DOWNLOAD_MS = 600_000;

/** A downloaded program that is behind. */
export interface Update {
  /** Such as `MongoDB 8.0.21 is behind 8.0.23`. */
  finding: string;
  /** By which starts find the program. */
  link: string;
  install: () => Promise<unknown>;
}

/** One installation at a time. `install` must first check whether another start has done its work meanwhile. */
export const installAlone = <T>(binDir: string, install: () => Promise<T>): Promise<T> =>
  withLock(join(binDir, "install.lock"), install, (holder) => {
    if (Number(holder) !== process.pid)
      say(`waiting for the installation by process ${holder}`);
  });

/** @returns the file or folder beside the link that holds its target; undefined: the link leads elsewhere or nowhere */
export function findDownload(link: string): string | undefined {
  if (!existsSync(link)) return undefined;
  const binDir = realpathSync(dirname(link));
  const [name = ".."] = relative(binDir, realpathSync(link)).split("/");
  return name === ".." ? undefined : join(binDir, name);
}

const remove = (path: string): void => rmSync(path, { recursive: true, force: true });

/**
 * Installs a program beside the present one, and then points the link at it. Whatever fails on the way, starts find a
 * complete program. The new folder is not renamed, because conda-forge's programs contain their path.
 * @param install fills the folder, tries the program, and returns the link's target
 */
export async function installBeside(
  link: string,
  install: (folder: string) => Promise<string>,
): Promise<void> {
  const old = findDownload(link);
  const [folder, other] = old?.endsWith(".a")
    ? [`${link}.b`, `${link}.a`]
    : [`${link}.a`, `${link}.b`];
  const next = `${link}.next`;
  for (const path of [folder, next]) remove(path);
  try {
    symlinkSync(await install(folder), next);
  } catch (error) {
    remove(folder);
    throw error;
  }
  // Otherwise a power cut could leave a link to empty files.
  await runToEnd("sync", ["-f", folder]);
  // Releases up to 1.1.0 have a folder in the place of the link.
  const isFolder = old !== undefined && basename(old) === basename(link);
  if (isFolder) {
    remove(other);
    renameSync(link, other);
  }
  renameSync(next, link);
  if (old) remove(isFolder ? other : old);
}

/** Replaces the folder `prefix` by an environment with these packages. @returns the reason if that failed */
export async function condaInstall(
  prefix: string,
  ...packages: string[]
): Promise<string | undefined> {
  remove(prefix);
  const options = ["--yes", "--quiet", "--override-channels", "--channel", "conda-forge"];
  const ended = await runToEnd(
    "micromamba",
    ["create", ...options, "--prefix", prefix, ...packages],
    { timeout: DOWNLOAD_MS },
  );
  return ended.code === 0 ? undefined : describeEnd(ended);
}
