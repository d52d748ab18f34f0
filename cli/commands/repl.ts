/**
 * `npm run repl` joins the running cluster as a node without services, and opens the Moleculer REPL. With the option
 * `--read-only`, our own REPL commands reject changes, but Moleculer's built-in `call` still works.
 */
import { join, resolve } from "node:path";
import { Runner, type ServiceBroker } from "moleculer";
import { serviceCommand } from "../installation/command-line.ts";
import { ROOT, WORK_DIR } from "../installation/folders.ts";
import { loadSettings } from "../installation/load-settings.ts";
import { readRunFile } from "../installation/run-file.ts";
import { toServerSettings } from "../installation/running-settings.ts";
import { makeReadOnly } from "../repl/command.ts";
import { openRepl } from "../repl/open.ts";
import { run, StartError } from "../terminal/say.ts";

run(async () => {
  const settings = loadSettings(WORK_DIR);
  const running = readRunFile(resolve(WORK_DIR, settings.DATA_DIR));
  if (!running && !process.env.MONGO_URL) {
    throw new StartError(
      "Nothing is running on this data directory",
      `run ${serviceCommand("start")} first, or set MONGO_URL and AMQP_URL of another cluster`,
    );
  }
  if (running) Object.assign(process.env, toServerSettings(running));
  // The runner and the configuration read these variables. In a container, SERVICES names the services of its node.
  Object.assign(process.env, {
    NODE_ID: `repl-${process.pid}`,
    LOG_LEVEL: process.env.LOG_LEVEL ?? "error",
    METRICS_PORT: "0",
    PORT: "0",
    SERVICES: "",
    SERVICEDIR: "",
  });
  // Moleculer's runner starts this node as it starts all others, so they have the same options.
  const args = ["--config", join(ROOT, "moleculer.config.ts")];
  const broker = (await new Runner().start([
    ...process.argv.slice(0, 2),
    ...args,
  ])) as ServiceBroker;
  const isReadOnly = process.argv.includes("--read-only");
  if (isReadOnly) makeReadOnly(broker);
  openRepl(
    broker,
    isReadOnly ? "residents (read only) $" : "residents $",
    running?.metricsUrl,
  );
});
