import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { refuseSecondStart } from "../../cli/installation/run-file.ts";
import { deferPerTest } from "../support/fixtures/set-up.ts";

const afterTest = deferPerTest();

function newDir(): string {
  const dir = mkdtempSync(join(tmpdir(), "residents-second-"));
  afterTest(() => rmSync(dir, { recursive: true, force: true }));
  return dir;
}

describe("a start on a data directory", () => {
  /** Starts an idle process with these words on its command line, which /proc shows only once it runs. */
  const living = async (...words: string[]): Promise<number> => {
    const child = spawn(
      process.execPath,
      ["--eval", "console.log(); setInterval(() => {}, 1_000)", ...words],
      { stdio: ["ignore", "pipe", "ignore"] },
    );
    afterTest(() => child.kill("SIGKILL"));
    await once(child.stdout, "data");
    return child.pid as number;
  };

  it("is refused while another supervisor has not even got its servers", async () => {
    const dir = newDir();
    writeFileSync(join(dir, "supervisor.pid"), String(await living("scripts/start.ts")));
    expect(() => refuseSecondStart(dir)).toThrow(
      /It is already running: pid \d+, still starting; remedy/,
    );
  });

  it("goes on where the pid of a killed one is another program's, or our own by now", async () => {
    const dir = newDir();
    const pids = {
      supervisor: await living("something else"),
      mongod: null,
      rabbitmq: null,
      nodes: [],
    };
    writeFileSync(
      join(dir, "run.json"),
      JSON.stringify({ url: "http://127.0.0.1:3000", pids }),
    );
    writeFileSync(join(dir, "supervisor.pid"), String(process.pid));
    expect(() => refuseSecondStart(dir)).not.toThrow();
  });
});
