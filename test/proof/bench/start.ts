/**
 * Measures the processor time that the replacement of a killed node needs to start. Each variant runs from a fresh copy
 * of the code, so that it can't benefit from an earlier clean shutdown.
 */
import { execFileSync, spawn } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { createWorld } from "#harness/cluster";
import { NODE_READY_TIMEOUT_MS } from "#harness/node-process";
import { watchProcess } from "#harness/npm-start";
import { ADMIN, Rest } from "#harness/product";
import { waitFor } from "#harness/waits";
import { findFreePort } from "../../../cli/system/ports.ts";
import type { Bench, Figures, Goal, Variant } from "./lib/bench.ts";
import { registerCleanup, runCleanups } from "./lib/cleanups.ts";
import { readProcessorMs } from "./lib/cost.ts";
import { getFigure } from "./lib/summary.ts";
import { type CodeVersion, CURRENT_CODE, resolveCode } from "./product/checkout.ts";

/**
 * The command that starts the product, from a git checkout and from the built npm package. The paths are relative to
 * the copy of the code.
 */
const START_COMMANDS = {
  checkout: ["cli/commands/start.ts"],
  package: ["dist/scripts/residents.mjs", "start"],
};
type Distribution = keyof typeof START_COMMANDS;

const BUILD_SCRIPT = "scripts/build/build-product.ts";
/** The port from which each variant searches for a free port. */
const FIRST_PORT = 21_000;
const NO_WARNING_FLAG = "--disable-warning=ExperimentalWarning";

function copyCode(from: string, distribution: Distribution): string {
  const root = mkdtempSync(join(tmpdir(), "residents-start-"));
  registerCleanup(async () => rmSync(root, { recursive: true, force: true }));
  const filter = (path: string): boolean =>
    !/^(\.|node_modules|dist|release|test)/.test(relative(from, path));
  cpSync(from, root, { recursive: true, filter });
  symlinkSync(join(from, "node_modules"), join(root, "node_modules"));
  mkdirSync(join(root, ".data"));
  if (distribution === "package")
    execFileSync(process.execPath, [NO_WARNING_FLAG, BUILD_SCRIPT], { cwd: root });
  return root;
}

async function openVariant(
  name: string,
  root: string,
  distribution: Distribution,
): Promise<Variant> {
  const world = await createWorld();
  registerCleanup(world.dispose);
  const { MONGO_URL, AMQP_URL, DB_PREFIX } = world.env;
  const env = {
    PATH: process.env.PATH,
    MONGO_URL,
    AMQP_URL,
    DB_PREFIX,
    TRANSPORTER_URL: AMQP_URL,
    ADMIN_PASSWORD: ADMIN.password,
    SEED_DEMO: "false",
    PORT: String(await findFreePort(FIRST_PORT)),
    METRICS_PORT: String(FIRST_PORT + 100),
    SANDBOX_PAYMENTS_PORT: String(FIRST_PORT + 200),
  };
  const supervisor = spawn(
    process.execPath,
    [NO_WARNING_FLAG, ...START_COMMANDS[distribution]],
    { cwd: root, env },
  );
  const started = watchProcess(supervisor, join(root, ".data"));
  registerCleanup(started.dispose);
  await started.said("ready http", NODE_READY_TIMEOUT_MS);
  const rest = new Rest(`http://127.0.0.1:${env.PORT}`);
  const { accessToken } = (await rest.post("/auth/login", ADMIN)).body;
  const readiness = new URL("/health/ready", started.run()?.metricsUrl);
  const findNodePid = (): number | undefined => started.run()?.pids.nodes[0];
  const isResponding = async (): Promise<boolean> =>
    (await fetch(readiness)).ok &&
    (await rest.as({ token: accessToken }).get("/buildings")).status === 200;
  const measure = async (): Promise<Figures> => {
    const killedPid = Number(findNodePid());
    process.kill(killedPid, "SIGKILL");
    await waitFor(
      () => findNodePid() !== killedPid && isResponding().catch(() => false),
      {
        deadlineMs: NODE_READY_TIMEOUT_MS,
        message: () => `an answer of the new node\n${started.output()}`,
      },
    );
    return { node: readProcessorMs(Number(findNodePid())) / 1_000 };
  };
  return { name: `${distribution}, ${name}`, measure };
}

const relativeGoal = (distribution: Distribution, atMost: number): Goal => ({
  name: `Processor time in a ${distribution}, relative to the other commit`,
  value(round) {
    const currentVariant = `${distribution}, ${CURRENT_CODE.name}`;
    const otherVariant = Object.keys(round).find(
      (name) => name !== currentVariant && name.startsWith(distribution),
    );
    return (
      getFigure(round, currentVariant, "node") /
      getFigure(round, otherVariant ?? "", "node")
    );
  },
  atMost,
});

export const start: Bench = {
  id: "start",
  title:
    "A node with all services is killed, and we measure the processor time of its replacement until that responds to a request. The product runs from a git *checkout* or from the built npm *package*, and has never been stopped cleanly before",
  headline: "Processor time to restart a node with all services",
  units: { node: "s" },
  warmUp: false,
  goals: [relativeGoal("checkout", 0.6), relativeGoal("package", 0.5)],
  limit:
    "The node loads thousands of modules from the compile cache, and checks that every index and queue exists. The package bundles typebox, jose and uuid, which saves about 740 modules.",
  async open({ against }) {
    const versions: CodeVersion[] = [
      CURRENT_CODE,
      ...(against ? [resolveCode(against)] : []),
    ];
    const folders = versions.map(({ name, folder }) => ({ name, from: folder() }));
    const variants: Variant[] = [];
    for (const distribution of ["checkout", "package"] as const)
      for (const { name, from } of folders)
        variants.push(
          await openVariant(name, copyCode(from, distribution), distribution),
        );
    return { variants, close: runCleanups };
  },
};
