/** Tests that a command cleans up after SIGINT or an uncaught error. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "@jest/globals";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const MODULE = new URL("../../../cli/terminal/interrupt.ts", import.meta.url);
const program = `
  import { onInterrupt } from ${JSON.stringify(fileURLToPath(MODULE))};
  setInterval(() => {}, 1_000);
  onInterrupt(async () => {
    console.log("clearing");
    void Promise.reject(new Error("The client is closed."));
    await new Promise((resolve) => setTimeout(resolve, Number(process.env.CLEAR_MS)));
    console.log("cleared");
  });
  console.log("ready");
`;

const afterTest = deferPerTest();

/**
 * Runs a command whose cleanup takes `clearMs` and causes an unhandled rejection. Sends it SIGINT at the given times
 * after it is ready.
 */
async function runAndInterrupt(
  clearMs: number,
  ...signalTimesMs: number[]
): Promise<{ code: number | null; lines: string[] }> {
  const args = [
    "--disable-warning=ExperimentalWarning",
    "--input-type=module",
    "--eval",
    program,
  ];
  const child = spawn(process.execPath, args, {
    env: { ...process.env, CLEAR_MS: String(clearMs) },
    stdio: ["ignore", "pipe", "inherit"],
  });
  afterTest(() => child.kill("SIGKILL"));
  let text = "";
  child.stdout.on("data", (chunk: Buffer) => {
    text += chunk.toString();
  });
  const exited = once(child, "close");
  await once(child.stdout, "data");
  let elapsedMs = 0;
  for (const ms of signalTimesMs) {
    await delay(ms - elapsedMs);
    elapsedMs = ms;
    child.kill("SIGINT");
  }
  const [code] = await exited;
  return { code, lines: text.trim().split("\n") };
}

describe("interrupting a command", () => {
  it("cleans up once, even if npm forwards the same SIGINT a second time", async () => {
    expect(await runAndInterrupt(300, 0, 50)).toEqual({
      code: 130,
      lines: ["ready", "clearing", "cleared"],
    });
  });

  it("exits without waiting for the cleanup if interrupted again later", async () => {
    expect(await runAndInterrupt(60_000, 0, 1_500)).toEqual({
      code: 130,
      lines: ["ready", "clearing"],
    });
  });
});

it("a command cleans up after an uncaught error, and prints only that error", () => {
  const failing = `${program} void Promise.reject(new Error("No server."));`;
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ["--input-type=module", "--eval", failing],
    { env: { ...process.env, CLEAR_MS: "50" }, encoding: "utf8", timeout: 60_000 },
  );
  expect([status, stdout]).toEqual([1, "ready\nclearing\ncleared\n"]);
  expect(stderr.match(/^Error: .*/gm)).toEqual(["Error: No server."]);
});
