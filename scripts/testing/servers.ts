/** The servers of one test run. */
import { join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";
import { withLock } from "../../cli/system/lock.mjs";
import { say } from "../../cli/terminal/say.ts";
import { withCleanUp } from "./programs.ts";
import {
  readKeptServers,
  startTestServers,
  type TestServersFile,
} from "./test-servers.ts";

const LOCK = join(ROOT, ".data", "test.lock");

/**
 * Runs `work` on the servers of `npm run test:servers`, or on new ones. Runs that need new ones take turns, because the first
 * to end would stop the servers of the other.
 */
export function withTestServers<T>(
  work: (servers: TestServersFile) => Promise<T>,
  { onlyMongo = false } = {},
): Promise<T> {
  const kept = readKeptServers();
  if (kept && !kept.isForOneRun) return work(kept);
  const run = (): Promise<T> => {
    const starting = startTestServers({ isForOneRun: true, onlyMongo });
    return withCleanUp(
      async () => work(await starting),
      async () => (await starting).stop(),
    );
  };
  return withLock(LOCK, run, (holder) =>
    say(
      `waiting for the tests of process ${holder}; \`npm run test:servers\` lets runs share servers`,
    ),
  );
}
