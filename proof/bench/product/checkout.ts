/** The code that an installation runs: this working tree, another commit, or an installed folder. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { StartError, say } from "../../../cli/terminal/say.ts";
import { ROOT } from "../../world/root.ts";
import { child } from "../lib/children.ts";

export interface Code {
  /** The name of its variant in the results. */
  readonly name: string;
  /** @returns an installed folder */
  folder(): string;
}

export const THIS_CODE: Code = { name: "this commit", folder: () => ROOT };

/** @param wanted a commit of this repository, or a folder @throws StartError if it is neither */
export function codeOf(wanted: string): Code {
  const folder = resolve(process.env.INIT_CWD ?? ".", wanted);
  if (existsSync(join(folder, "deploy/node.mjs"))) {
    if (!existsSync(join(folder, "node_modules")))
      throw new StartError(`${folder} has no node_modules`, "run `npm ci` there");
    return { name: commitOf("HEAD", folder) ?? basename(folder), folder: () => folder };
  }
  const commit = commitOf(wanted, ROOT);
  if (commit === undefined)
    throw new StartError(
      `${wanted} is neither a commit of this repository nor a folder with a copy of it`,
      "for example --against HEAD~1",
    );
  return { name: commit, folder: () => checkOut(commit) };
}

function commitOf(name: string, cwd: string): string | undefined {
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

/** The copy is deleted at the end of the run. */
function checkOut(commit: string): string {
  const place = mkdtempSync(join(tmpdir(), "residents-checkout-"));
  child(async () => rmSync(place, { recursive: true, force: true }));
  say(`${commit}: checking out and installing`);
  const [archive, folder] = [join(place, "code.tar"), join(place, "code")];
  mkdirSync(folder);
  execFileSync("git", ["archive", "--output", archive, commit], { cwd: ROOT });
  execFileSync("tar", ["-xf", archive], { cwd: folder });
  execFileSync(process.execPath, ["scripts/setup.mjs"], {
    cwd: folder,
    stdio: "inherit",
  });
  return folder;
}
