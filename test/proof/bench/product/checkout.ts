/**
 * Finds the version of the code that a benchmark runs: this working tree, another commit, or an installed copy in a
 * folder.
 */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { ROOT } from "#harness/root";
import { StartError, say } from "../../../../cli/terminal/say.ts";
import { registerCleanup } from "../lib/cleanups.ts";

export interface CodeVersion {
  /** The label of this version in the results, such as "this commit" or a commit id. */
  readonly name: string;
  /**
   * Returns a folder that has the code and its `node_modules`. For another commit, each call checks it out and installs
   * it.
   */
  folder(): string;
}

export const CURRENT_CODE: CodeVersion = { name: "this commit", folder: () => ROOT };

/**
 * Returns the version of the code that `--against` names.
 * @param commitOrFolder a commit of this repository, or a folder with an installed copy
 * @throws StartError if the argument is neither
 */
export function resolveCode(commitOrFolder: string): CodeVersion {
  const folder = resolve(process.env.INIT_CWD ?? ".", commitOrFolder);
  if (existsSync(join(folder, "deploy/node.mjs"))) {
    if (!existsSync(join(folder, "node_modules")))
      throw new StartError(`${folder} has no node_modules`, "run `npm ci` there");
    return {
      name: resolveCommit("HEAD", folder) ?? basename(folder),
      folder: () => folder,
    };
  }
  const commit = resolveCommit(commitOrFolder, ROOT);
  if (commit === undefined)
    throw new StartError(
      `${commitOrFolder} is neither a commit of this repository nor a folder with a copy of it`,
      "for example --against HEAD~1",
    );
  return { name: commit, folder: () => checkOut(commit) };
}

function resolveCommit(name: string, cwd: string): string | undefined {
  const args = [
    "rev-parse",
    "--verify",
    "--short",
    "--end-of-options",
    `${name}^{commit}`,
  ];
  try {
    return execFileSync("git", args, { cwd, encoding: "utf8", stdio: "pipe" }).trim();
  } catch {
    return undefined;
  }
}

/**
 * Extracts a commit into a temporary folder, installs its dependencies, and returns the folder. The folder is deleted
 * when the benchmarks end.
 */
function checkOut(commit: string): string {
  const tempDir = mkdtempSync(join(tmpdir(), "residents-checkout-"));
  registerCleanup(async () => rmSync(tempDir, { recursive: true, force: true }));
  say(`${commit}: checking out and installing`);
  const [archive, folder] = [join(tempDir, "code.tar"), join(tempDir, "code")];
  mkdirSync(folder);
  execFileSync("git", ["archive", "--output", archive, commit], { cwd: ROOT });
  execFileSync("tar", ["-xf", archive], { cwd: folder });
  execFileSync(process.execPath, ["scripts/setup.mjs"], {
    cwd: folder,
    stdio: "inherit",
  });
  return folder;
}
