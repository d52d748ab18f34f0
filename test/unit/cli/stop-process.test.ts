/** Tests stopping a process, and stopping processes left over from an earlier start. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { describe, expect, it } from "@jest/globals";
import { buildFolderMarker, stopLeftovers } from "../../../cli/system/leftovers.ts";
import { isAlive, stopProcess } from "../../../cli/system/processes.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { itOnLinux } from "../../support/linux.ts";

const afterTest = deferPerTest();

/**
 * Starts a process that runs `onTerm` on SIGTERM, and stops it. Returns whether it exited on its own, its exit code and
 * its signal.
 */
async function runAndStop(onTerm: string, deadlineMs: number): Promise<unknown[]> {
  const program = `process.on("SIGTERM", () => { ${onTerm} }); setInterval(() => {}, 1_000); console.log("ready");`;
  const child = spawn(process.execPath, ["--eval", program], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  afterTest(() => child.kill("SIGKILL"));
  const exited = once(child, "exit");
  await once(child.stdout, "data");
  const exitedGracefully = await stopProcess(child.pid as number, deadlineMs);
  return [exitedGracefully, ...(await exited)];
}

describe("stopProcess", () => {
  it("lets the process exit on its own before the deadline", async () => {
    expect(await runAndStop("setTimeout(() => process.exit(3), 200)", 30_000)).toEqual([
      true,
      3,
      null,
    ]);
  });

  it("kills the process after the deadline", async () => {
    expect(await runAndStop("", 300)).toEqual([false, null, "SIGKILL"]);
  });
});

describe("stopLeftovers", () => {
  const FOLDER = "/tmp/of-nobody-else";
  /** Starts an idle process. */
  const start = async (env: Record<string, string>): Promise<number> => {
    const program = `setInterval(() => {}, 1_000); console.log("ready");`;
    const child = spawn(process.execPath, ["--eval", program], {
      env,
      stdio: ["ignore", "pipe", "inherit"],
    });
    await once(child.stdout, "data");
    return child.pid as number;
  };

  itOnLinux(
    "ends a data folder's leftover processes, even hung ones, but not those of other folders",
    async () => {
      const leftoverPid = await start(buildFolderMarker(FOLDER));
      const hungPid = await start(buildFolderMarker(FOLDER));
      const otherFolderPid = await start(buildFolderMarker(`${FOLDER}/deeper`));
      afterTest(() => process.kill(otherFolderPid, "SIGKILL"));
      process.kill(hungPid, "SIGSTOP");
      await stopLeftovers(FOLDER, 300);
      expect([leftoverPid, hungPid, otherFolderPid].map(isAlive)).toEqual([
        false,
        false,
        true,
      ]);
    },
  );
});
