/** The image's compile cache, filled and used by the commands of the Dockerfile. */
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "@jest/globals";
import { createWorld } from "../../../proof/world/cluster.ts";
import { startNode } from "../../../proof/world/node-process.ts";
import { ROOT } from "../../../proof/world/root.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const defer = deferPerTest();
const dockerfile = readFileSync(join(ROOT, "Dockerfile"), "utf8");
const argumentsOf = (line: RegExp): string[] =>
  JSON.parse(line.exec(dockerfile)?.[1] ?? "").slice(1);

it("a node finds all its TypeScript in the cache that the build has filled", async () => {
  const folder = mkdtempSync(join(tmpdir(), "residents-test-"));
  defer(() => rmSync(folder, { recursive: true, force: true }));
  const env = { NODE_ENV: "production", NODE_COMPILE_CACHE: folder };
  await promisify(execFile)(process.execPath, argumentsOf(/^RUN (\[.+warm.+)$/m), {
    cwd: ROOT,
    env,
  });
  const world = await createWorld();
  defer(() => world.dispose());
  const node = await startNode(
    world,
    { ...env, NODE_DEBUG_NATIVE: "COMPILE_CACHE" },
    { flags: argumentsOf(/^CMD (.+)$/m).slice(0, -1) },
  );
  defer(node.stop);
  await node.ready();
  expect(node.logs().match(/saving transpilation cache.+/g)).toBeNull();
  expect(node.logs().includes("retrieving transpile cache")).toBe(true);
});
