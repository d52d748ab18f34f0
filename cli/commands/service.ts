/**
 * `npm run service -- tickets` runs services in a node of their own, next to a running `npm start`. Like `npm run dev`,
 * it prints the node's output, restarts the node when a file is saved, and takes `--repl` and `--inspect`.
 */
import { join, resolve } from "node:path";
import { ROOT, WORK_DIR } from "../installation/folders.ts";
import { toClientHost } from "../installation/listen.ts";
import { loadSettings } from "../installation/load-settings.ts";
import { findRunning } from "../installation/run-file.ts";
import { toServerSettings } from "../installation/running-settings.ts";
import {
  buildDevSettings,
  buildInspectorFlags,
  buildWaitOptions,
  parseDevOptions,
  runRepl,
} from "../supervisor/development.ts";
import {
  assertKnownServices,
  buildNodeEnv,
  listServiceNames,
  NODE_STOP_TIMEOUT_MS,
  Nodes,
} from "../supervisor/nodes.ts";
import { waitUntilReady } from "../supervisor/readiness.ts";
import { isUsedElsewhere, reloadOnSave } from "../supervisor/reload.ts";
import { startLogRotation } from "../system/logs.ts";
import { claimRandomPort } from "../system/ports.ts";
import { run, StartError, say, warn } from "../terminal/say.ts";
import { createStopSignal } from "../terminal/stop-signal.ts";

run(async () => {
  const options = parseDevOptions(["--watch", ...process.argv.slice(2)]);
  const services = options.positionals.flatMap((names) => names.split(","));
  if (services.length === 0)
    throw new StartError("No service is named", "npm run service -- tickets");
  assertKnownServices("The command", services, listServiceNames(ROOT));
  const env = loadSettings(WORK_DIR);
  const dataDir = resolve(WORK_DIR, env.DATA_DIR);
  const running = findRunning(dataDir);
  const startCommand = `npm start -- --without ${services.join()}`;
  if (!running?.nodeSettings)
    throw new StartError(
      "No start with development settings is running on this data directory",
      `run \`${startCommand}\` in another terminal first`,
    );
  const duplicates = services.filter((name) => running.services.includes(name));
  if (duplicates.length > 0)
    warn(
      `npm start also runs ${duplicates.join(", ")}, so it keeps the REST requests and shares the events; remedy: start it again with \`${startCommand}\``,
    );

  const id = services.join("+");
  const metricsPort = await claimRandomPort();
  const nodeEnv = buildNodeEnv({
    ...running.nodeSettings,
    ...toServerSettings(running),
    ...buildDevSettings(env),
    NODE_ID: `service-${process.pid}`,
    METRICS_PORT: String(metricsPort),
  });
  const [flags] = await buildInspectorFlags(options, 1);
  const logDir = join(dataDir, "logs", `service-${id}`);
  const nodes = new Nodes({
    logDir,
    // Stopping the nodes ends every process with this marker, and another command may run the same service.
    marker: `${logDir}#${process.pid}`,
    specs: [{ id, services, env: nodeEnv, flags }],
    stopMs: env.DRAIN_NOTICE_MS + NODE_STOP_TIMEOUT_MS,
    onChange() {},
    isWatched: true,
  });
  const nodeUrls = [`http://${toClientHost(env.METRICS_HOST)}:${metricsPort}`];
  const waitForNode = (): Promise<true> =>
    waitUntilReady({ url: undefined, nodeUrls }, undefined, buildWaitOptions(options));
  const stop = createStopSignal();
  nodes.start();
  startLogRotation([nodes.getLogPath(id)]);
  const stopWatching = reloadOnSave({
    restartNodes(paths) {
      const sharedPath = paths.find((path) => isUsedElsewhere(path, services));
      if (sharedPath && !findRunning(dataDir)?.reloads)
        warn(
          `The nodes of npm start keep the old ${sharedPath}; remedy: run \`npm run dev -- --without ${services.join()}\` in its place`,
        );
      return nodes.restart([services]);
    },
    waitUntilReady: waitForNode,
    parts: ["nodes"],
  });
  try {
    if (await Promise.race([waitForNode(), nodes.waitForSetupFailure(), stop.promise])) {
      say(`${services.join(", ")}: ready at ${running.url}; Ctrl-C stops it`);
      await (options.repl
        ? runRepl(new URL("./repl.ts", import.meta.url), stop.signal)
        : stop.promise);
    }
  } finally {
    await stopWatching();
    await nodes.stop();
  }
  process.exit(0);
});
