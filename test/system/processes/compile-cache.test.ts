/** Tests that a starting node reuses Node's compile cache, both the image's and that of a node that was killed. */
import { execFile } from "node:child_process";
import { mkdtemp, open, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "@jest/globals";
import { createWorld } from "#harness/cluster";
import { IMAGE_FLAGS } from "#harness/deployed";
import { NODE_READY_TIMEOUT_MS, startNode } from "#harness/node-process";
import { allServices } from "#harness/product";
import { waitFor } from "#harness/waits";
import { NODE_FLAGS } from "../../../cli/supervisor/nodes.ts";
import { buildImage, dockerfile } from "../../support/fixtures/image.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const defer = deferPerTest();
const readDockerArguments = (line: RegExp): string[] =>
  JSON.parse(line.exec(dockerfile)?.[1] ?? "").slice(1);

it("a node loads all its services from the compile cache that the image's build has filled", async () => {
  const image = await buildImage(defer);
  const env = {
    NODE_ENV: "production",
    NODE_COMPILE_CACHE: join(image, ".compile-cache"),
  };
  await promisify(execFile)(
    process.execPath,
    readDockerArguments(/^RUN (\[.+warm.+)$/m),
    {
      cwd: image,
      env,
    },
  );
  const world = await createWorld();
  defer(() => world.dispose());
  // The debug output goes to a file, because Node.js drops its native debug lines while a pipe is full.
  const debugLog = join(image, "debug.log");
  const file = await open(debugLog, "w");
  defer(() => file.close());
  const node = await startNode(
    world,
    { ...env, NODE_DEBUG_NATIVE: "COMPILE_CACHE" },
    {
      root: image,
      flags: readDockerArguments(/^CMD (.+)$/m).slice(0, -1),
      stderr: file.fd,
    },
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

it("a node that is killed during its first run leaves a compile cache that the next node reuses", async () => {
  const folder = await mkdtemp(join(tmpdir(), "residents-cache-"));
  defer(() => rm(folder, { recursive: true }));
  const world = await createWorld();
  defer(() => world.dispose());
  const env = { SERVICES: "iam", NODE_COMPILE_CACHE: folder };
  const start = async (more, options) => {
    const node = await startNode(world, { ...env, ...more }, options);
    defer(node.stop);
    await waitFor(() => node.logs().includes("started successfully"), {
      deadlineMs: NODE_READY_TIMEOUT_MS,
      message: node.logs,
    });
    return node;
  };
  const first = await start();
  first.child.kill("SIGKILL");
  await first.exited;
  const users = world.client.db(`${world.env.DB_PREFIX}_iam`).collection("users");
  const indexes = await users.indexes();
  await users.dropIndexes();

  const debugLog = join(folder, "debug.log");
  const file = await open(debugLog, "w");
  defer(() => file.close());
  await start({ NODE_DEBUG_NATIVE: "COMPILE_CACHE" }, { stderr: file.fd });
  expect(await readFile(debugLog, "utf8")).toMatch(/iam\.service\.ts was accepted/);
  expect(await users.indexes()).toEqual(indexes);
});

it.each([
  ["npm start", NODE_FLAGS],
  ["the image", IMAGE_FLAGS],
])(
  "the Node flags of %s don't invalidate the code cache of Node's built-in modules",
  async (_, flags) => {
    const readTag = async (...nodeFlags) =>
      (
        await promisify(execFile)(process.execPath, [
          ...nodeFlags,
          "-p",
          "v8.cachedDataVersionTag()",
        ])
      ).stdout;
    expect(await readTag(...flags)).toBe(await readTag());
  },
);
