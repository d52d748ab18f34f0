/** The three tiers of test files, and what each command runs. */
import { globSync } from "node:fs";
import { ROOT } from "../../cli/installation/folders.ts";
import { StartError } from "../../cli/terminal/say.ts";

/** 1 runs before each commit, 2 also in CI, and 3 only before a release. */
export type Tier = 1 | 2 | 3;

/** A file in a folder of `test/` that is not listed here belongs to the first tier. */
const FOLDER_TIERS: Record<string, Tier> = { integration: 2, e2e: 2, system: 3 };

/** The files that run one tier earlier than the rest of their folder. Each one costs every run of that tier its time. */
export const PROMOTED: readonly string[] = [
  // The core of the backbone.
  "integration/backbone/outbox",
  "integration/backbone/transaction",
  "integration/backbone/careless-programs",
  "integration/backbone/collected-writes",
  "integration/backbone/relay",
  "integration/backbone/publisher",
  "integration/backbone/consumer",
  "integration/library/mixins",
  // A ticket's way through the product, and the demo with its money.
  "e2e/journey",
  "e2e/demo",
  // The two promises, both packages, one start-up, a backup, shards, and the portal's main journeys.
  "system/stored-formats",
  "system/earlier-version",
  "system/released-domain",
  "system/released-library",
  "system/library",
  "system/package",
  "system/startup/supervisor",
  "system/backup/backup",
  "system/sharded",
  "system/portal/daily",
  "system/portal/paying",
  "system/portal/month",
  // The real language model, with its download.
  "system/language-model",
].map((name) => `test/${name}.test.ts`);

/** Relative to the root, as are all paths here. */
export const testFiles = (): string[] =>
  globSync("test/**/*.test.ts", { cwd: ROOT }).sort();

export function findTier(file: string): Tier {
  const tier = FOLDER_TIERS[file.split("/")[1] ?? ""] ?? 1;
  return PROMOTED.includes(file) ? ((tier - 1) as Tier) : tier;
}

export const isSystemTest = (file: string): boolean => file.startsWith("test/system/");

export const needsMongo = (file: string): boolean =>
  !/^test\/(unit|arch|types|simulation)\//.test(file);

export const needsRabbit = (file: string): boolean =>
  needsMongo(file) && !file.startsWith("test/services/");

export interface Suite {
  holds: (file: string) => boolean;
  /** Lint and types. */
  checks?: true;
  /** The short fault runs. */
  faults?: true;
}

/** What `npm test` runs. */
export const QUICK: Suite = { holds: (file) => findTier(file) === 1, checks: true };

/** The other suites, by the flag that their npm command passes. */
export const SUITES: ReadonlyMap<string, Suite> = new Map([
  ["--extended", { holds: (file) => findTier(file) === 2, faults: true }],
  ["--system", { holds: isSystemTest, faults: true }],
  ["--all", { holds: () => true, checks: true, faults: true }],
]);

/** What one run of a suite does. */
export interface Work {
  files: string[];
  checks: boolean;
  faults: boolean;
}

/**
 * @param shard `2/4`: the second of four parts, which together are the suite. The checks belong to the first part. The
 * fault runs take as long as a part, so they are the last one, alone.
 * @throws StartError if it names no part
 */
export function planWork(suite: Suite, shard = "1/1"): Work {
  const [, number = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(shard)?.map(Number) ?? [];
  if (number < 1 || number > count)
    throw new StartError(
      `"${shard}" is no shard`,
      "give its number and how many there are, such as --shard=2/4",
    );
  const fileShards = suite.faults && count > 1 ? count - 1 : count;
  return {
    // In turns, because the files of a folder cost about the same.
    files: testFiles()
      .filter(suite.holds)
      .filter((_, index) => index % fileShards === number - 1),
    checks: suite.checks === true && number === 1,
    faults: suite.faults === true && number === count,
  };
}
