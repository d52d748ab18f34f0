/**
 * Divides the test files into three tiers, from the fastest to the slowest, and defines which tests each npm command
 * runs.
 */
import { globSync } from "node:fs";
import { ROOT } from "../../cli/installation/folders.ts";
import { StartError } from "../../cli/terminal/say.ts";

/**
 * Says when a test runs. Tier 1 runs before each commit, CI runs tiers 1 and 2, and tier 3 runs only before a release.
 */
export type Tier = 1 | 2 | 3;

/** The folders and files in `test/` that belong to a later tier than tier 1. */
export const LATER_TIERS: ReadonlyMap<string, Tier> = new Map([
  ["test/integration/", 2],
  ["test/e2e/", 2],
  ["test/system/", 3],
  // These tests are the most expensive of their kind.
  ["test/services/billing/", 2],
  ["test/unit/billing/invoice-documents.test.ts", 2],
  ["test/unit/billing/bank-statement-limits.test.ts", 2],
  ["test/unit/cli/failed-start.test.ts", 2],
  ["test/unit/cli/server-binaries.test.ts", 2],
]);

/**
 * The important test files that run one tier earlier than the rest of their folder. Add a file only with good reason,
 * because it makes every run of that tier longer.
 */
export const PROMOTED_TESTS: readonly string[] = [
  // The most important tests of the library.
  "integration/backbone/outbox",
  "integration/backbone/transaction",
  "integration/backbone/random-transactions",
  "integration/backbone/collected-writes",
  "integration/backbone/relay",
  "integration/backbone/publisher",
  "integration/backbone/consumer",
  "integration/library/mixins",
  // One file for each of billing's main jobs.
  "services/billing/billing",
  "services/billing/fees",
  "services/billing/bank-import",
  "services/billing/payer-accounts",
  "services/billing/reminders",
  "services/billing/job-bills",
  // These two tests follow a ticket through the whole product, and check the demo data with their payments.
  "e2e/platform/ticket-journey",
  "e2e/platform/demo",
  // These tests cover compatibility with earlier releases, both npm packages, start-up, a backup, a sharded MongoDB,
  // and the main tasks in the portal.
  "system/stored-formats",
  "system/earlier-version",
  "system/mixed-releases",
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
  "system/portal/webkit",
  // This test downloads and runs the real language model.
  "system/language-model",
].map((name) => `test/${name}.test.ts`);

/** Returns the paths of all test files, relative to the repository's root. */
export const listTestFiles = (): string[] =>
  globSync("test/**/*.test.ts", { cwd: ROOT }).sort();

export function findTier(file: string): Tier {
  const tier = LATER_TIERS.entries().find(([path]) => file.startsWith(path))?.[1] ?? 1;
  return PROMOTED_TESTS.includes(file) ? ((tier - 1) as Tier) : tier;
}

export const isSystemTest = (file: string): boolean => file.startsWith("test/system/");

export const needsMongo = (file: string): boolean =>
  !/^test\/(unit|arch|types|simulation)\//.test(file);

export const needsRabbit = (file: string): boolean =>
  needsMongo(file) && !file.startsWith("test/services/");

export interface Suite {
  includes: (file: string) => boolean;
  /** The further files from which `--changed` selects. */
  includesIfChanged?: (file: string) => boolean;
  /** Whether the suite also runs the linter and the type checks. */
  checks?: true;
  /** Whether the suite also runs the short fault scenarios, which kill processes under load. */
  faults?: true;
  /** Whether the suite also runs the library's tests on the newest MongoDB. */
  newestMongo?: true;
}

/** The suite that `npm test` runs: tier 1, the linter and the type checks. */
export const QUICK_SUITE: Suite = {
  includes: (file) => findTier(file) === 1,
  includesIfChanged: (file) => !needsRabbit(file),
  checks: true,
};

/** The other suites, by their flags. The commands `test:extended`, `test:system` and `test:all` pass the first three. */
export const SUITES: ReadonlyMap<string, Suite> = new Map([
  ["--extended", { includes: (file) => findTier(file) === 2, faults: true }],
  ["--system", { includes: isSystemTest, faults: true }],
  ["--all", { includes: () => true, checks: true, faults: true, newestMongo: true }],
  ["--newest-mongodb", { includes: () => false, newestMongo: true }],
]);

/** The test files that one run executes, and whether it also runs the lint and type checks and the fault scenarios. */
export interface TestPlan {
  files: string[];
  checks: boolean;
  faults: boolean;
  newestMongo: boolean;
}

/**
 * Returns what to run for a suite, or for one shard of it. The first shard also runs the lint and type checks. If the
 * suite has fault scenarios, they form the last shard alone, because they take as long as a shard of tests.
 * @param shard for example, `2/4` is the second of four parts of the suite
 * @throws StartError if `shard` is invalid
 */
export function planTestRun(suite: Suite, shard = "1/1"): TestPlan {
  const [, shardNumber = 0, shardCount = 0] =
    /^(\d+)\/(\d+)$/.exec(shard)?.map(Number) ?? [];
  if (shardNumber < 1 || shardNumber > shardCount)
    throw new StartError(
      `"${shard}" is no shard`,
      "give its number and how many there are, such as --shard=2/4",
    );
  const fileShards = suite.faults && shardCount > 1 ? shardCount - 1 : shardCount;
  return {
    // The files are assigned to the shards round-robin. That balances the shards, because the files of one folder take
    // about equally long.
    files: listTestFiles()
      .filter(suite.includes)
      .filter((_, index) => index % fileShards === shardNumber - 1),
    checks: suite.checks === true && shardNumber === 1,
    faults: suite.faults === true && shardNumber === shardCount,
    newestMongo: suite.newestMongo === true && shardNumber === shardCount,
  };
}
