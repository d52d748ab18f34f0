/** Tests that interrupting a test run leaves no server process behind. */
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { expect } from "@jest/globals";
import { ROOT } from "#harness/root";
import { buildFolderMarker } from "../../cli/system/leftovers.ts";
import { isAlive, stopProcess } from "../../cli/system/processes.ts";
import { deferPerTest } from "../support/fixtures/set-up.ts";
import { itOnLinux } from "../support/linux.ts";

const defer = deferPerTest();

/**
 * A shell command that imitates RabbitMQ: it runs in its own process group and starts a daemon. It prints its own pid
 * and the daemon's.
 */
const SERVER = "echo $$ $(sleep 600 >/dev/null & echo $!); exec sleep 600";
const OPTIONS = {
  detached: true,
  stdio: "inherit",
  env: { PATH: process.env.PATH, ...buildFolderMarker(randomUUID()) },
};
const TEST = `require("node:child_process").spawn("sh", ["-c", "${SERVER}"], ${JSON.stringify(OPTIONS)});`;
const RUN = `import { execute } from "./scripts/testing/programs.ts";
void execute(process.execPath, ["-e", ${JSON.stringify(TEST)}]);`;

itOnLinux("Ctrl-C also stops the servers that a test has started", async () => {
  const run = spawn(process.execPath, ["--input-type=module", "-e", RUN], { cwd: ROOT });
  const [line] = await once(run.stdout, "data");
  const pids = String(line).split(" ").map(Number);
  defer(() => Promise.all(pids.map((pid) => stopProcess(pid))));
  expect(pids.map(isAlive)).toEqual([true, true]);
  run.kill("SIGINT");
  expect(await once(run, "exit")).toEqual([130, null]);
  expect(pids.map(isAlive)).toEqual([false, false]);
});
