/** What it costs to get a killed node back. Each variant is a new copy of its code, so it has never stopped cleanly. */
import { execFileSync, spawn } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { freePort } from "../../cli/system/ports.ts";
import { createWorld } from "../world/cluster.ts";
import { READY_MS } from "../world/node-process.ts";
import { follow } from "../world/npm-start.ts";
import { ADMIN, Rest } from "../world/product.ts";
import { waitFor } from "../world/waits.ts";
import type { Bench, Figures, Goal, Variant } from "./lib/bench.ts";
import { child, stopChildren } from "./lib/children.ts";
import { processorMs } from "./lib/cost.ts";
import { figure } from "./lib/summary.ts";
import { type Code, codeOf, THIS_CODE } from "./product/checkout.ts";

/** The command of each form, in a copy of the code. */
const FORMS = {
  checkout: ["scripts/start.ts"],
  package: ["dist/scripts/residents.mjs", "start"],
};
type Form = keyof typeof FORMS;

const BUILD = '(await import("./scripts/build/product.ts")).build(".", "dist")';
/** Each variant takes the next free ones. */
const PORTS = 21_000;
const QUIET = "--disable-warning=ExperimentalWarning";

function copy(from: string, form: Form): string {
  const root = mkdtempSync(join(tmpdir(), "residents-start-"));
  child(async () => rmSync(root, { recursive: true, force: true }));
  const filter = (path: string): boolean =>
    !/^(\.|node_modules|dist|release|test)/.test(relative(from, path));
  cpSync(from, root, { recursive: true, filter });
  symlinkSync(join(from, "node_modules"), join(root, "node_modules"));
  mkdirSync(join(root, ".data"));
  if (form === "package")
    execFileSync(process.execPath, [QUIET, "-e", BUILD], { cwd: root });
  return root;
}

async function open(name: string, root: string, form: Form): Promise<Variant> {
  const world = await createWorld();
  child(world.dispose);
  const { MONGO_URL, AMQP_URL, DB_PREFIX } = world.env;
  const env = {
    PATH: process.env.PATH,
    MONGO_URL,
    AMQP_URL,
    DB_PREFIX,
    TRANSPORTER_URL: AMQP_URL,
    ADMIN_PASSWORD: ADMIN.password,
    SEED_DEMO: "false",
    PORT: String(await freePort(PORTS)),
    METRICS_PORT: String(PORTS + 100),
    SANDBOX_PAYMENTS_PORT: String(PORTS + 200),
  };
  const supervisor = spawn(process.execPath, [QUIET, ...FORMS[form]], { cwd: root, env });
  const started = follow(supervisor, join(root, ".data"));
  child(started.dispose);
  await started.said("ready http", READY_MS);
  const rest = new Rest(`http://127.0.0.1:${env.PORT}`);
  const { accessToken } = (await rest.post("/auth/login", ADMIN)).body;
  const readiness = new URL("/health/ready", started.run()?.metricsUrl);
  const findNode = (): number | undefined => started.run()?.pids.nodes[0];
  const answers = async (): Promise<boolean> =>
    (await fetch(readiness)).ok &&
    (await rest.as({ token: accessToken }).get("/buildings")).status === 200;
  const measure = async (): Promise<Figures> => {
    const killed = Number(findNode());
    process.kill(killed, "SIGKILL");
    await waitFor(() => findNode() !== killed && answers().catch(() => false), {
      deadlineMs: READY_MS,
      message: () => `an answer of the new node\n${started.output()}`,
    });
    return { node: processorMs(Number(findNode())) / 1_000 };
  };
  return { name: `${form}, ${name}`, measure };
}

const relativeGoal = (form: Form, atMost: number): Goal => ({
  name: `Processor time in a ${form}, relative to the other commit`,
  value(round) {
    const own = `${form}, ${THIS_CODE.name}`;
    const other = Object.keys(round).find((one) => one !== own && one.startsWith(form));
    return figure(round, own, "node") / figure(round, other ?? "", "node");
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
    "The node loads about 2,900 modules from the compile cache, and checks that every index and queue exists.",
  async open({ against }) {
    const codes: Code[] = [THIS_CODE, ...(against ? [codeOf(against)] : [])];
    const folders = codes.map(({ name, folder }) => ({ name, from: folder() }));
    const variants: Variant[] = [];
    for (const form of ["checkout", "package"] as const)
      for (const { name, from } of folders)
        variants.push(await open(name, copy(from, form), form));
    return { variants, close: stopChildren };
  },
};
