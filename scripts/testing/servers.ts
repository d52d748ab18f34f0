/** Provides the MongoDB and the RabbitMQ for one test run. */
import { join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";
import { withLock } from "../../cli/system/lock.mjs";
import { say } from "../../cli/terminal/say.ts";
import { withCleanUp } from "./programs.ts";
import {
  findRunningServers,
  startTestServers,
  type TestServersFile,
} from "./test-servers.ts";

const LOCK = join(ROOT, ".data", "test.lock");

/**
 * Runs `work` on the servers that `npm run test:servers` keeps running, or else starts new servers for it. Test runs
 * that need new servers wait for each other, because the first run to end would stop the servers that the other is
 * using.
 */
export function withTestServers<T>(
  work: (servers: TestServersFile) => Promise<T>,
  { onlyMongo = false } = {},
): Promise<T> {
  const runningServers = findRunningServers();
  if (runningServers && !runningServers.isForOneRun) return work(runningServers);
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
