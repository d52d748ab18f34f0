/**
 * The tests, on real servers. The last line is `N passed, N failed`.
 *
 *   npm test                        types, lint and the first tier (suites.ts)
 *   npm run test:extended           the second tier and the short fault runs
 *   npm run test:all                everything
 *   npm run test:system             test/system/ and the short fault runs
 *   npm test -- --shard=2/6         the second of six parts of the suite; also for the other commands
 *   npm test -- relay               only the files whose path matches, of all tiers
 *   npm test -- --changed           those of its tests that the uncommitted changes concern; `--changed=main`: those since that commit
 */

import { run, say } from "../../cli/terminal/say.ts";
import { changedFiles, concernedBy } from "./changed.ts";
import { runChecks } from "./checks.ts";
import { ensureChromium } from "./chromium.ts";
import { measureCosts } from "./costs.ts";
import { runFaults } from "./faults.ts";
import { type JestRun, runJest, selectsFiles } from "./jest.ts";
import { withTestServers } from "./servers.ts";
import {
  findTier,
  isSystemTest,
  planWork,
  QUICK,
  SUITES,
  testFiles,
  type Work,
} from "./suites.ts";
import { printSum, type Tally } from "./tally.ts";
import type { TestServersFile } from "./test-servers.ts";

const CHANGED = /^--changed(?:=(.+))?$/;
const SHARD = /^--shard=(.*)$/;
/**
 * Most tests spend a third of their time waiting, so three of them fill two cores. System tests start processes of their
 * own, and the fault runs go on beside them.
 */
const WORKERS = 3;
const SYSTEM_WORKERS = 2;

const given = process.argv.slice(2);
const flag = given.find((arg) => SUITES.has(arg)) ?? "--quick";
const suite = SUITES.get(flag) ?? QUICK;
const changed = given.map((arg) => CHANGED.exec(arg)).find(Boolean);
const rest = given.filter((arg) => !SUITES.has(arg));
/** Beside other arguments it is jest's option, which divides the selected files. */
const shard = rest.length === 1 ? SHARD.exec(rest[0] ?? "")?.[1] : undefined;
const args = shard === undefined ? rest.filter((arg) => !CHANGED.test(arg)) : [];

// The compiler is a Go program, which by default collects its garbage whenever its heap has doubled.
process.env.GOGC ??= "300";

run(async () => {
  const work = planWork(suite, shard);
  const hasSystemTests = work.files.some(isSystemTest);
  const printCosts = measureCosts(flag.slice(2));
  const selection = await select(work.files);
  if (hasSystemTests) await ensureChromium();
  // Nothing else starts before the servers: the fault runs would install the same programs a second time.
  const tallies = await withTestServers((servers) =>
    selection
      ? runSelection(servers, selection, hasSystemTests)
      : runSuite(servers, work),
  );
  printCosts();
  process.exit(printSum(tallies) ? 0 : 1);
});

type Selection = Pick<JestRun, "files" | "services">;

/** @returns undefined if the command has no arguments */
async function select(files: readonly string[]): Promise<Selection | undefined> {
  if (changed) {
    const concern = await concernedBy(changedFiles(changed[1] ?? "HEAD"), testFiles());
    const own = concern.files.filter((file) => files.includes(file));
    say(`changes concern ${own.length} of this command's ${files.length} test files`);
    const inSecondTier = concern.files.filter((file) => findTier(file) === 2).length;
    if (suite === QUICK && inSecondTier > 0)
      say(
        `they also concern ${inSecondTier} of the second tier: npm run test:extended -- ${changed[0]}`,
      );
    return { ...concern, files: own };
  }
  if (args.length === 0) return undefined;
  return (await selectsFiles(args)) ? {} : { files };
}

function runSelection(
  servers: TestServersFile,
  selection: Selection,
  hasSystemTests: boolean,
): Promise<Tally[]> {
  const workers = hasSystemTests ? SYSTEM_WORKERS : WORKERS;
  return Promise.all([
    runJest({ servers, workers, args, ...selection }),
    ...(changed && suite.checks ? [runChecks()] : []),
  ]);
}

async function runSuite(
  servers: TestServersFile,
  { files, checks, faults }: Work,
): Promise<Tally[]> {
  const others = files.filter((file) => !isSystemTest(file));
  const first = await Promise.all([
    runJest({ servers, workers: WORKERS, files: others }),
    ...(checks ? [runChecks()] : []),
  ]);
  const second = await Promise.all([
    runJest({ servers, workers: SYSTEM_WORKERS, files: files.filter(isSystemTest) }),
    ...(faults ? [runFaults()] : []),
  ]);
  return [...first, ...second];
}
