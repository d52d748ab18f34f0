/** Starts the nodes, says when they are ready, and returns when the supervisor must stop. */
import { runDemo } from "../demo/start.ts";
import { say } from "../terminal/say.ts";
import type { createStopSignal } from "../terminal/stop-signal.ts";
import { printBanner } from "./banner.ts";
import { findRelayFault, keepName, prepareDatabases } from "./databases.ts";
import { buildWaitOptions, runRepl } from "./development.ts";
import type { Installation, NodeSpecs } from "./node-specs.ts";
import { NODE_FLAGS, type Nodes, PRELOAD_FLAGS } from "./nodes.ts";
import { type HealthUrls, waitUntilReady } from "./readiness.ts";
import { reloadOnSave } from "./reload.ts";

interface Run extends Installation, NodeSpecs {
  nodes: Nodes;
  /** The services of each node. */
  plan: string[][];
  /** Assigns the services to the nodes again for a restart, because the developer may have added a service. */
  makePlan: () => string[][];
  endpoints: HealthUrls;
  startedAt: number;
  stopSignal: ReturnType<typeof createStopSignal>;
  replScript: URL;
}

export async function runNodes(run: Run): Promise<void> {
  const { env, dataDir, options, nodes, endpoints, stopSignal } = run;
  const { mongoUrl } = run.servers;
  const services = run.plan.flat();
  const waitOptions = buildWaitOptions(options);
  let replEnded: Promise<void> | undefined;
  let stopWatching: (() => Promise<void>) | undefined;
  try {
    await prepareDatabases(mongoUrl, env, services, dataDir);
    nodes.start();
    if (options.watch)
      stopWatching = reloadOnSave({
        restartNodes: () => nodes.restart(run.makePlan()),
        waitUntilReady: () => waitUntilReady(endpoints, undefined, waitOptions),
      });
    const isReady = await Promise.race([
      waitUntilReady(endpoints, () => findRelayFault(mongoUrl, services), waitOptions),
      nodes.waitForSetupFailure(),
      stopSignal.promise.then(() => false),
    ]);
    if (isReady) {
      await keepName(mongoUrl, env, dataDir);
      await announce(run, () => {
        if (options.repl)
          replEnded = runRepl(run.replScript, stopSignal.signal).then(stopSignal.trigger);
      });
    }
    await stopSignal.promise;
    say("stopping");
  } finally {
    stopSignal.trigger();
    await replEnded;
    await stopWatching?.();
  }
}

/** Prints the addresses, and calls `onPrinted`. The demo may go on after that. */
async function announce(run: Run, onPrinted: () => void): Promise<void> {
  const { env, dataDir, adminPassword, specs, stopSignal } = run;
  const { url } = run.endpoints;
  if (!url) {
    console.log(`ready ${run.nodeUrls[0]}`);
    say("no gateway runs here, so that address has only /health/ready and /metrics");
    return onPrinted();
  }
  const node = { flags: [...NODE_FLAGS, ...PRELOAD_FLAGS], env: specs[0]?.env };
  const demo = { env, url, dataDir, adminPassword, node, signal: stopSignal.signal };
  await runDemo(demo, (accounts) => {
    printBanner({ ...run, url, accounts });
    onPrinted();
  });
}
