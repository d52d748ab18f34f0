/**
 * A script that runs the demo's remaining steps, including its three months of history. That loads the code of several
 * services, so `npm start` runs it in a child process, whose memory is freed at the end.
 */
import { readEnv } from "../../services/settings.ts";
import { ensureDemoPassword } from "./accounts.ts";
import { startBackdater } from "./backdater.ts";
import { seedDemo } from "./demo.ts";

/** How long a request in progress may still take after a stop signal. */
const STOP_GRACE_MS = 2_000;

const [url = "", dataDir = ""] = process.argv.slice(2);
const stopController = new AbortController();
function stop(): void {
  stopController.abort();
  setTimeout(() => process.exit(0), STOP_GRACE_MS);
}
process.on("SIGINT", stop).on("SIGTERM", stop);
// stdin closes if the parent process is killed. This process then stops too, so that it does not work on the demo at
// the same time as the next `npm start`.
process.stdin.on("close", stop).resume();

const { signal } = stopController;
try {
  const env = readEnv();
  const admin = { email: env.ADMIN_EMAIL, password: env.ADMIN_PASSWORD };
  const password = ensureDemoPassword(dataDir);
  await using backdater = await startBackdater(env);
  const services = env.OPTIONAL_SERVICES;
  await seedDemo({
    url,
    admin,
    password,
    dataDir,
    services,
    hasHistory: true,
    backdater,
    signal,
  });
} catch (error) {
  console.error(String(error));
  process.exit(signal.aborted ? 0 : 1);
}
process.exit(0);
