/** Completes the demo. Its history loads several domains, so `start` runs it as a process that gives the memory back. */
import { readEnv } from "../../services/settings.ts";
import { demoPassword } from "./accounts.ts";
import { seedDemo } from "./demo.ts";
import { openPast } from "./past.ts";

/** Time for the request that is on its way. */
const STOP_MS = 2_000;

const [url = "", dataDir = ""] = process.argv.slice(2);
const stopping = new AbortController();
function stop(): void {
  stopping.abort();
  setTimeout(() => process.exit(0), STOP_MS);
}
process.on("SIGINT", stop).on("SIGTERM", stop);
// The pipe closes if `start` is killed. The next start must be the only one to continue.
process.stdin.on("close", stop).resume();

const { signal } = stopping;
try {
  const env = readEnv();
  const admin = { email: env.ADMIN_EMAIL, password: env.ADMIN_PASSWORD };
  const password = demoPassword(dataDir);
  await using past = await openPast(env);
  const services = env.OPTIONAL_SERVICES;
  await seedDemo({
    url,
    admin,
    password,
    dataDir,
    services,
    hasHistory: true,
    past,
    signal,
  });
} catch (error) {
  console.error(String(error));
  process.exit(signal.aborted ? 0 : 1);
}
process.exit(0);
