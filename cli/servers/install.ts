/**
 * Helpers for installing the MongoDB and RabbitMQ programs: a shared lock, an atomic way to replace a program, and
 * downloads from conda-forge.
 */
import { existsSync, realpathSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { withLock } from "../system/lock.mjs";
import { describeExit, runProgram } from "../system/processes.ts";
import { say } from "../terminal/say.ts";

/**
 * The time limit for a download. It is shorter than the 15 minutes for which other processes wait for the installation
 * lock, so that a download fails before those processes give up.
 */
export const DOWNLOAD_TIMEOUT_MS = 600_000;

/** An available update for a MongoDB or RabbitMQ program that Residents has downloaded. */
export interface Update {
  /** A message that says what is outdated, such as `MongoDB 8.0.21 is behind 8.0.23`. */
  finding: string;
  /** The path of the symlink through which Residents finds the program. */
  link: string;
  install: () => Promise<unknown>;
}

/**
 * Runs `install` under a lock, so that only one process installs at a time. `install` must first check whether another
 * process has done the same installation while this one was waiting.
 */
export const withInstallLock = <T>(
  binDir: string,
  install: () => Promise<T>,
): Promise<T> =>
  withLock(join(binDir, "install.lock"), install, (holder) => {
    if (Number(holder) !== process.pid)
      say(`waiting for the installation by process ${holder}`);
  });

/**
 * Returns the download that the symlink `link` points into. Downloads lie next to their link, so for `bin/mongod`
 * pointing to `bin/mongod.a/bin/mongod`, the result is `bin/mongod.a`. Returns undefined if the link is broken or
 * points outside its own directory.
 */
export function findDownload(link: string): string | undefined {
  if (!existsSync(link)) return undefined;
  const binDir = realpathSync(dirname(link));
  const [name = ".."] = relative(binDir, realpathSync(link)).split("/");
  return name === ".." ? undefined : join(binDir, name);
}

const remove = (path: string): void => rmSync(path, { recursive: true, force: true });

/**
 * Installs a program next to its current version, and then switches the symlink `link` to it. So the link points to a
 * complete program even if a step fails. Installations alternate between the folders `<link>.a` and `<link>.b`. They
 * can't be built elsewhere and then renamed, because conda-forge's programs contain their own path.
 * @param install fills the folder, tests the program, and returns the path that the link should point to
 */
export async function installAtomically(
  link: string,
  install: (folder: string) => Promise<string>,
): Promise<void> {
  const oldDownload = findDownload(link);
  const [folder, spareFolder] = oldDownload?.endsWith(".a")
    ? [`${link}.b`, `${link}.a`]
    : [`${link}.a`, `${link}.b`];
  const nextLink = `${link}.next`;
  for (const path of [folder, nextLink]) remove(path);
  try {
    symlinkSync(await install(folder), nextLink);
  } catch (error) {
    remove(folder);
    throw error;
  }
  // Flushes the files to disk before the link is switched, because a power cut could otherwise leave a link to empty
  // files.
  await runProgram("sync", ["-f", folder]);
  // Releases up to 1.1.0 installed a real folder at the link's path. A link can't replace a folder, so that folder is
  // moved aside first.
  const isFolder = oldDownload !== undefined && basename(oldDownload) === basename(link);
  if (isFolder) {
    remove(spareFolder);
    renameSync(link, spareFolder);
  }
  renameSync(nextLink, link);
  if (oldDownload) remove(isFolder ? spareFolder : oldDownload);
}

/**
 * Creates a conda environment with these packages in the folder `prefix`, after deleting that folder. Returns the
 * reason if the installation failed, and otherwise undefined.
 */
export async function condaInstall(
  prefix: string,
  ...packages: string[]
): Promise<string | undefined> {
  remove(prefix);
  const options = ["--yes", "--quiet", "--override-channels", "--channel", "conda-forge"];
  const result = await runProgram(
    "micromamba",
    ["create", ...options, "--prefix", prefix, ...packages],
    { timeout: DOWNLOAD_TIMEOUT_MS },
  );
  return result.code === 0 ? undefined : describeExit(result);
}
