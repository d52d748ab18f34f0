/** Gives access to the last release, which tests run together with the current code. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./root.ts";

export const LAST_RELEASE = {
  version: "2.0.0",
  commit: "5fd542db",
  /**
   * The commits whose benchmarks and fault runs count as the release's results. They are release candidates, or differ
   * from the release only in tests and documentation.
   */
  measuredCommits: ["a60cd665", "e6b49321", "4ee994b1", "e826bdbe", "2a036ebb"],
};

const GIT_OPTIONS = { cwd: ROOT, maxBuffer: 2 ** 30 };

/** Returns false in a copy of the repository without its history, such as a shallow clone. */
export const hasLastRelease = (): boolean =>
  spawnSync("git", ["cat-file", "-e", LAST_RELEASE.commit], GIT_OPTIONS).status === 0;

/**
 * Extracts files of the last release from the Git history into an existing folder. They use this checkout's packages.
 * @param paths the files and folders to extract, such as `mixins`
 */
export function extractLastRelease(folder: string, paths: readonly string[]): void {
  execFileSync("tar", ["-x", "-C", folder], {
    input: execFileSync("git", ["archive", LAST_RELEASE.commit, ...paths], GIT_OPTIONS),
  });
  symlinkSync(join(ROOT, "node_modules"), join(folder, "node_modules"));
}

const readDependencies = (folder: string): Record<string, string> =>
  JSON.parse(readFileSync(join(folder, "package.json"), "utf8")).dependencies;

/**
 * Extracts the last release's product into a subfolder of `folder`, and returns that subfolder. The packages that only
 * the release needs are installed in `folder`, where Node looks for those that this checkout lacks.
 */
export function installLastRelease(folder: string, paths: readonly string[]): string {
  const root = join(folder, "release");
  mkdirSync(root);
  extractLastRelease(root, paths);
  const current = readDependencies(ROOT);
  const missing = Object.entries(readDependencies(root))
    .filter(([name]) => !(name in current))
    .map(([name, version]) => `${name}@${version}`);
  const flags = ["--ignore-scripts", "--no-audit", "--no-fund", "--prefer-offline"];
  if (missing.length > 0)
    execFileSync("npm", ["install", "--prefix", folder, ...flags, ...missing]);
  return root;
}

/** The minimum length of an abbreviated Git commit hash. */
const MIN_HASH_LENGTH = 7;

/** Returns the last release's version if the commit belongs to that release, and otherwise the commit itself. */
export function findReleaseName(commit: string): string {
  const matchesCommit = (knownCommit: string): boolean =>
    commit.length >= MIN_HASH_LENGTH &&
    (knownCommit.startsWith(commit) || commit.startsWith(knownCommit));
  return [LAST_RELEASE.commit, ...LAST_RELEASE.measuredCommits].some(matchesCommit)
    ? LAST_RELEASE.version
    : commit;
}
