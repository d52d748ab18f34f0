/** Tests that a command can kill its servers when it exits without having stopped them. */
import { spawn, spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { expect } from "@jest/globals";
import { waitFor } from "#harness/waits";
import { buildFolderMarker } from "../../../cli/system/leftovers.ts";
import { isAlive } from "../../../cli/system/processes.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { itOnLinux as it } from "../../support/linux.ts";

const MODULE = new URL("../../../cli/system/leftovers.ts", import.meta.url);
const defer = deferPerTest();

it("an exit kills the command's servers and their detached helpers, but no other process", async () => {
  const program = `
    import { execSync, spawn } from "node:child_process";
    import { buildFolderMarker, killDescendants } from "${MODULE}";
    process.on("exit", killDescendants);
    const marked = { ...process.env, ...buildFolderMarker("${randomUUID()}") };
    for (const env of [marked, process.env])
      console.log(spawn("sleep", ["120"], { env, detached: true, stdio: "ignore" }).pid);
    console.log(String(execSync("sleep 120 >/dev/null 2>&1 & echo $!", { env: marked })));
    process.exit(130);
  `;
  const env = { ...process.env, FORCE_COLOR: "0", ...buildFolderMarker(randomUUID()) };
  const sibling = spawn("sleep", ["120"], { env });
  defer(() => sibling.kill());
  const { stdout } = spawnSync(process.execPath, ["--input-type=module", "-e", program], {
    env,
    encoding: "utf8",
  });
  const pids = stdout.trim().split("\n").map(Number);
  expect(pids.filter((pid) => pid > 0)).toHaveLength(3);
  await waitFor(() => !pids.some(isAlive), { message: "the end of the servers" });
  expect(isAlive(sibling.pid)).toBe(true);
});
