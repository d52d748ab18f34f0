/** Tests two CLI commands that run at the same time, in one clone or on one machine. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";
import { withLock } from "../../../cli/system/lock.mjs";
import { claimPort, claimRandomPort, isPortFree } from "../../../cli/system/ports.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const afterTest = deferPerTest();

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "residents-at-once-"));
  afterTest(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Runs code in a process that keeps running. Resolves when the process first prints something. */
async function runInOtherProcess(code: string) {
  const child = spawn(
    process.execPath,
    ["--input-type=module", "-e", `setInterval(() => {}, 1000); ${code}`],
    { cwd: ROOT },
  );
  afterTest(() => child.kill());
  const [output] = await once(child.stdout, "data");
  const kill = () => Promise.all([once(child, "exit"), child.kill("SIGKILL")]);
  return { output: String(output), kill };
}

describe("two concurrent commands", () => {
  it("two processes reserve different ports before either listens, and a killed process's port is released", async () => {
    const preferredPort = await claimRandomPort();
    const first = await runInOtherProcess(`
      const { claimPort } = await import("./cli/system/ports.ts");
      process.stdout.write(String(await claimPort(${preferredPort})));`);
    const port = Number(first.output);
    expect(await isPortFree(port)).toBe(true);
    expect(await claimPort(port)).toBeGreaterThan(port);
    await first.kill();
    expect(await claimPort(port)).toBe(port);
  });

  it("processes wait for a lock, and get it one after the other when its holder is killed", async () => {
    const file = join(newFolder(), "lock");
    const holder = await runInOtherProcess(`
      const { withLock } = await import("./cli/system/lock.mjs");
      await withLock(${JSON.stringify(file)}, () => new Promise(() => console.log("held")));`);
    const steps: string[] = [];
    const work = async (): Promise<void> => {
      steps.push("in");
      await new Promise(setImmediate);
      steps.push("out");
    };
    const waiters = [1, 2].map(() => withLock(file, work, () => steps.push("waits")));
    await holder.kill();
    await Promise.all(waiters);
    expect(steps).toEqual(["waits", "waits", "in", "out", "in", "out"]);
  });

  it("two concurrent setups install the packages only once", async () => {
    const clone = newFolder();
    for (const file of ["scripts/setup.mjs", "cli/system/lock.mjs", "package-lock.json"])
      cpSync(join(ROOT, file), join(clone, file));
    // This fake npm installs only Node. It waits until the other command has found the lock taken, or has called npm
    // too.
    mkdirSync(join(clone, "bin"));
    const npm = `#!/bin/sh
      echo "$1" >> calls
      until [ -e waiting ] || [ "$(wc -l < calls)" -gt 1 ]; do sleep 0.05; done
      mkdir -p node_modules/.bin && ln -sf "${process.execPath}" node_modules/.bin/node`;
    writeFileSync(join(clone, "bin/npm"), npm, { mode: 0o755 });
    const setUp = () => {
      const running = promisify(execFile)(process.execPath, ["scripts/setup.mjs"], {
        cwd: clone,
        env: { ...process.env, PATH: `${join(clone, "bin")}:${process.env.PATH}` },
      });
      running.child.stdout?.on("data", (line) => {
        if (String(line).includes("waiting")) writeFileSync(join(clone, "waiting"), "");
      });
      return running;
    };
    await Promise.all([setUp(), setUp()]);
    expect(readFileSync(join(clone, "calls"), "utf8")).toBe("ci\n");
  });
});
