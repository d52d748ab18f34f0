/** Tests how the supervisor restarts and stops a child process. */
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, it, jest } from "@jest/globals";
import { waitFor } from "#harness/waits";
import { isAlive, readLastLines } from "../../../cli/system/processes.ts";
import {
  getRestartDelay,
  SupervisedProcess,
} from "../../../cli/system/supervised-process.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const spawnScript = (program: string): ChildProcess =>
  spawn(process.execPath, ["--eval", program], { stdio: "ignore" });
const spawnLongRunning = (): ChildProcess => spawnScript("setInterval(() => {}, 1_000)");

const afterTest = deferPerTest();
afterEach(() => jest.restoreAllMocks());

describe("SupervisedProcess", () => {
  it("restarts the process after it exits and after a failed start", async () => {
    const logLines: string[] = [];
    jest
      .spyOn(console, "log")
      .mockImplementation((line: unknown) => void logLines.push(String(line)));
    const launches: (() => ChildProcess)[] = [
      () => spawnScript("process.exit(3)"),
      () => {
        throw new Error("too many open files");
      },
      spawnLongRunning,
    ];
    const pids: (number | undefined)[] = [];
    const supervised: SupervisedProcess = new SupervisedProcess({
      name: "it",
      launch: () => (launches.shift() as () => ChildProcess)(),
      log: "/nowhere",
      onChange: () => pids.push(supervised.pid),
    });
    afterTest(() => supervised.stop(1_000));
    supervised.start();
    supervised.enableRestarts();
    await waitFor(() => launches.length === 0 && supervised.pid, {
      message: "the third",
    });
    expect(logLines.join("\n")).toMatch(
      /it exited \(exit code 3\).*in 0.5 s[\s\S]*it exited \(too many open files\).*in 1 s/,
    );
    expect(pids).toEqual([expect.any(Number), undefined, supervised.pid]);
  });

  it("a restart waits until it is allowed", async () => {
    jest.spyOn(console, "log").mockImplementation(() => {});
    const steps: string[] = [];
    const supervised = new SupervisedProcess({
      name: "it",
      launch: () => (steps.push("launch") === 1 ? spawnScript("") : spawnLongRunning()),
      mayRestart: async () => steps.push("ask") > 2,
      log: "/nowhere",
    });
    afterTest(() => supervised.stop(1_000));
    supervised.start();
    supervised.enableRestarts();
    await waitFor(() => steps.length === 4, { message: "the restart" });
    expect(steps).toEqual(["launch", "ask", "ask", "launch"]);
  });

  it("the last log lines show the error instead of Node's internal stack", () => {
    const folder = mkdtempSync(join(tmpdir(), "residents-kept-"));
    afterTest(() => rmSync(folder, { recursive: true }));
    const log = join(folder, "log");
    const env = { NO_COLOR: "1" };
    writeFileSync(
      log,
      spawnSync(process.execPath, ["--eval", "const = ;"], { env }).stderr,
    );
    expect(readLastLines(log)).toContain("SyntaxError");
  });

  it("does not restart a process that was stopped on purpose", async () => {
    const supervised: SupervisedProcess = new SupervisedProcess({
      name: "it",
      launch: spawnLongRunning,
      log: "/nowhere",
    });
    afterTest(() => supervised.stop(1_000));
    const pid = supervised.start() as number;
    supervised.enableRestarts();
    expect(await supervised.stop(1_000)).toBe(true);
    expect(isAlive(pid)).toBe(false);
    await waitFor(() => supervised.pid === undefined, { message: "its end" });
  });

  it("the restart delay grows with each consecutive exit, up to ten seconds", () => {
    expect([0, 1, 2, 3, 4, 50].map(getRestartDelay)).toEqual([
      500, 1_000, 2_000, 5_000, 10_000, 10_000,
    ]);
  });
});
