/** The image's compile cache, filled and used by the commands of the Dockerfile. */
import { execFile } from "node:child_process";
import { open, readFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "@jest/globals";
import { createWorld } from "../../../proof/world/cluster.ts";
import { startNode } from "../../../proof/world/node-process.ts";
import { allServices } from "../../../proof/world/product.ts";
import { buildImage, dockerfile } from "../../support/fixtures/image.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const defer = deferPerTest();
const argumentsOf = (line: RegExp): string[] =>
  JSON.parse(line.exec(dockerfile)?.[1] ?? "").slice(1);

it("a node finds all its services in the cache that the build has filled", async () => {
  const image = await buildImage(defer);
  const env = {
    NODE_ENV: "production",
    NODE_COMPILE_CACHE: join(image, ".compile-cache"),
  };
  await promisify(execFile)(process.execPath, argumentsOf(/^RUN (\[.+warm.+)$/m), {
    cwd: image,
    env,
  });
  const world = await createWorld();
  defer(() => world.dispose());
  // Node.js drops its native debug lines while a pipe is full.
  const debugLog = join(image, "debug.log");
  const file = await open(debugLog, "w");
  defer(() => file.close());
  const node = await startNode(
    world,
    { ...env, NODE_DEBUG_NATIVE: "COMPILE_CACHE" },
    { root: image, flags: argumentsOf(/^CMD (.+)$/m).slice(0, -1), stderr: file.fd },
  );
  defer(node.stop);
  await node.ready();
  const accepted =
    (await readFile(debugLog, "utf8")).match(/^.+ was accepted/gm)?.join("\n") ?? "";
  const files = [
    "moleculer.config.js",
    ...allServices.map((name) => `/${name}.service.js`),
  ];
  expect(files.filter((file) => !accepted.includes(file))).toEqual([]);
});
