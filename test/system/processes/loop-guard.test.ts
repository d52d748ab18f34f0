/** Tests the loop guard, which kills a process whose event loop is blocked, but not a process that was only suspended. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { afterEach, describe, expect, it } from "@jest/globals";
import { waitFor } from "#harness/waits";

const GUARD = fileURLToPath(
  new URL("../../../services/shared/node/loop-guard.ts", import.meta.url),
);
const LIMIT_MS = 1_000;
const children = new Set<ChildProcess>();

function start(then: string): { child: ChildProcess; said: () => string } {
  const code = `
    const { loopGuardMiddleware } = await import(process.argv[1]);
    await loopGuardMiddleware({ limitMs: ${LIMIT_MS} }).started();
    setInterval(() => {}, 1_000);
    process.stdout.write("up");
    ${then}`;
  const child = spawn(process.execPath, [
    "--disable-warning=ExperimentalWarning",
    "--input-type=module",
    "-e",
    code,
    GUARD,
  ]);
  children.add(child);
  let text = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (chunk: Buffer) => {
      text += chunk.toString();
    });
  return { child, said: () => text };
}

describe("the guard against a blocked event loop", () => {
  // Kills leftover children, because a child in an endless loop would never exit.
  afterEach(() => {
    for (const child of children) child.kill("SIGKILL");
    children.clear();
  });

  it("kills a process whose event loop is blocked, and logs the reason", async () => {
    const { child, said } = start("setTimeout(() => { for (;;); }, 100);");
    expect(await once(child, "exit")).toEqual([null, "SIGKILL"]);
    expect(said()).toContain("blocked for 1000 ms");
  });

  it("does not kill a process that was suspended for longer than the limit, and lets it exit normally", async () => {
    const { child, said } = start('process.on("SIGUSR2", () => process.exit(7));');
    await waitFor(() => said() === "up", { message: "the start" });
    child.kill("SIGSTOP");
    await delay(3 * LIMIT_MS);
    child.kill("SIGCONT");
    await delay(2 * LIMIT_MS);
    const ended = once(child, "exit");
    child.kill("SIGUSR2");
    expect(await ended).toEqual([7, null]);
  });
});
