/** Checks how test files are assigned to tiers, npm commands and CI shards. */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "@jest/globals";
import { parse } from "yaml";
import { ROOT } from "#harness/root";
import { selectsFiles } from "../../scripts/testing/jest.ts";
import {
  findTier,
  LATER_TIERS,
  listTestFiles,
  PROMOTED_TESTS,
  planTestRun,
  QUICK_SUITE,
  SUITES,
} from "../../scripts/testing/suites.ts";

it("every file listed in PROMOTED_TESTS exists, so a renamed test can't silently drop to a less frequently run tier", () => {
  const files = listTestFiles();
  expect(PROMOTED_TESTS.filter((file) => !files.includes(file))).toEqual([]);
  expect(new Set(files.map(findTier))).toEqual(new Set([1, 2, 3]));
});

it("every path listed in LATER_TIERS exists", () => {
  expect([...LATER_TIERS.keys()].filter((path) => !existsSync(join(ROOT, path)))).toEqual(
    [],
  );
});

it("`npm test -- --changed` also selects from the unit and service tests of tier 2", () => {
  const files = ["test/services/billing/new.test.ts", "test/e2e/new.test.ts"];
  expect(files.map(QUICK_SUITE.includesIfChanged)).toEqual([true, false]);
});

it.each([
  ["test/services/new.test.ts", 1],
  ["test/services/billing/fees.test.ts", 1],
  ["test/services/billing/new.test.ts", 2],
  ["test/a-new-folder/new.test.ts", 1],
  ["test/e2e/platform/ticket-journey.test.ts", 1],
  ["test/e2e/new.test.ts", 2],
  ["test/system/stored-formats.test.ts", 2],
  ["test/system/portal/new.test.ts", 3],
])("%s belongs to test tier %i", (file, tier) => {
  expect(findTier(file)).toBe(tier);
});

it.each([
  ["relay", true],
  ["--coverage relay", true],
  ["--testPathPatterns=relay", true],
  ["--coverage", false],
  ["-t relay", false],
])(
  "`npm test -- %s` counts as a file filter, which searches all test tiers: %s",
  async (line, expected) => {
    expect(await selectsFiles(line.split(" "))).toBe(expected);
  },
);

const read = (file) => readFileSync(join(ROOT, file), "utf8");
const { jobs } = parse(read(".github/workflows/tests.yml"));
const getJobCommands = (job) => jobs[job].strategy.matrix.command;

it.each([
  ["tiers-1-and-2", "test:extended", "--extended", [2]],
  ["tier-3", "test:all", "--all", [1, 2, 3]],
])(
  "the shards of the CI job %s together run exactly the tests of %s",
  (job, script, flag, tiers) => {
    const parts = getJobCommands(job)
      .filter((command) => command.startsWith(`npm run ${script} `))
      .map((command) => planTestRun(SUITES.get(flag), command.split(" -- --shard=")[1]));
    expect(parts.flatMap(({ files }) => files).sort()).toEqual(
      listTestFiles().filter((file) => tiers.includes(findTier(file))),
    );
    expect(parts.filter(({ faults }) => faults)).toHaveLength(1);
    expect(parts.filter(({ checks }) => checks)).toHaveLength(flag === "--all" ? 1 : 0);
  },
);

it("the GitHub workflow runs the same commands as .ci/run", () => {
  const commands = getJobCommands("tiers-1-and-2").map(
    (command) => command.split(" -- ")[0],
  );
  expect([...new Set(commands)]).toEqual(read(".ci/run").match(/(?<=^suite )npm .*/gm));
});

it("the GitHub workflow audits every folder that has a lock file", () => {
  const lockFiles = execFileSync("git", ["ls-files", "*package-lock.json"], {
    cwd: ROOT,
    encoding: "utf8",
  });
  expect(jobs.audit.strategy.matrix.folder).toEqual(
    lockFiles.trim().split("\n").map(dirname),
  );
});

it("a run without --shard includes the whole suite", () => {
  expect(planTestRun(SUITES.get("--all"))).toEqual({
    files: listTestFiles(),
    checks: true,
    faults: true,
    newestMongo: true,
  });
});

it.each(["", "2", "0/4", "5/4", "two/four"])(
  'rejects the invalid shard "%s"',
  (shard) => {
    expect(() => planTestRun(QUICK_SUITE, shard)).toThrow("is no shard");
  },
);
