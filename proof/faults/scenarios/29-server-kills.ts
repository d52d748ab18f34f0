/**
 * Runs the real `npm start`, which starts its own MongoDB and RabbitMQ. Its nodes and servers are killed in turn under
 * load.
 */
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { npmStart, type StartedProcess } from "#harness/npm-start";
import { Rest } from "#harness/product";
import { sendSignal } from "#harness/signals";
import { waitFor } from "#harness/waits";
import { createFixture } from "../lib/fixture.ts";
import { ADMIN_PASSWORD, type Lab } from "../lib/lab.ts";
import { scenario } from "../lib/scenario.ts";

const KILL_COUNT = 12;
const KILL_PHASE_MS = 30_000;
const KILL_INTERVAL_MS = KILL_PHASE_MS / KILL_COUNT;
const RESIDENT_COUNT = 6;
const NODE_COUNT = 2;
const ENV = {
  NODES: String(NODE_COUNT),
  PORT: "0",
  RATE_LIMIT_PER_MINUTE: "0",
  RATE_LIMIT_AUTH_PER_MINUTE: "0",
  ADMIN_PASSWORD,
};

let product: StartedProcess;
const killCounts = { mongod: 0, RabbitMQ: 0, nodes: 0 };

export default scenario({
  row: 29,
  name: "server-kills",
  fault:
    "Under load, the nodes, MongoDB and RabbitMQ of `npm start` are killed 12 times in 30 s.",
  domain: "product",
  alone: "it starts the whole product itself",
  deadlineMs: 300_000,
  async startServers(dataDir) {
    product = npmStart(ENV, join(dataDir, "server-kills"));
    await product.said(/^ready /m, 120_000).catch(async (error: unknown) => {
      await product.dispose();
      throw error;
    });
    const { mongoUrl, amqpUrl, managementUrl } = readRunFile();
    return {
      mongoUrl,
      amqpUrl,
      managementUrl: new URL(managementUrl as string).origin,
      env: { DB_PREFIX: "app", AMQP_URL: amqpUrl },
      stop: () => product.dispose(),
    };
  },
  async run(lab) {
    const { url } = readRunFile();
    const fixture = await createFixture(new Rest(url));
    const residents = Array.from({ length: RESIDENT_COUNT }, () =>
      lab.addResident(fixture, () => url),
    );
    await delay(2_000);
    const initialRunFile = readRunFile();
    for (let turn = 0; turn < KILL_COUNT; turn++) {
      await killNext(turn);
      await delay(KILL_INTERVAL_MS);
    }
    const killedAt = performance.now();
    await waitFor(() => isReady(url), {
      deadlineMs: 60_000,
      message: "a product that is ready again",
      everyMs: 100,
    });
    const healedMs = performance.now() - killedAt;
    lab.expectWithin("ready again", healedMs / 1_000, "s", { atMost: 30 });
    expectAccurateRunFile(lab, initialRunFile);
    const tickets = residents.map(({ summary }) => summary).join("; ");
    const { mongod, RabbitMQ, nodes } = killCounts;
    return {
      happened: `killed: mongod ${mongod}, RabbitMQ ${RabbitMQ}, nodes ${nodes} times; ${tickets}`,
      healedMs,
    };
  },
});

function readRunFile(): NonNullable<ReturnType<StartedProcess["run"]>> {
  const runFile = product.run();
  if (!runFile) throw new Error(`There is no run.json:\n${product.output()}`);
  return runFile;
}

/** Kills a node, MongoDB or RabbitMQ, in rotation by `turn`. If that process is already dead, the next one is killed. */
async function killNext(turn: number): Promise<void> {
  const listLiveProcesses = (): [keyof typeof killCounts, number][] => {
    const { mongod, rabbitmq, nodes } = readRunFile().pids;
    const candidates: [keyof typeof killCounts, number | null | undefined][] = [
      ["nodes", nodes[turn % Math.max(1, nodes.length)]],
      ["mongod", mongod],
      ["RabbitMQ", rabbitmq],
    ];
    const rotatedCandidates = [
      ...candidates.slice(turn % candidates.length),
      ...candidates.slice(0, turn % candidates.length),
    ];
    return rotatedCandidates.flatMap(([name, pid]) => (pid ? [[name, pid]] : []));
  };
  const [name, pid] = await waitFor(() => listLiveProcesses()[0], {
    deadlineMs: 20_000,
    message: "somebody to kill",
  });
  killCounts[name]++;
  sendSignal(pid, "SIGKILL");
  await waitFor(() => !JSON.stringify(readRunFile().pids).includes(String(pid)), {
    deadlineMs: 1_000,
    message: `run.json to be true again after the end of ${name}`,
  });
}

/**
 * Checks that run.json, in which `npm start` lists its addresses and processes, still has the same addresses and lacks
 * no process.
 */
function expectAccurateRunFile(
  lab: Lab,
  initialRunFile: ReturnType<typeof readRunFile>,
): void {
  const currentRunFile = readRunFile();
  const changedAddresses = (
    ["url", "mongoUrl", "amqpUrl", "managementUrl"] as const
  ).filter((name) => currentRunFile[name] !== initialRunFile[name]);
  lab.expectWithin("addresses that have moved", changedAddresses.length, "", {
    atMost: 0,
  });
  const { mongod, rabbitmq, nodes } = currentRunFile.pids;
  const missingCount =
    [mongod, rabbitmq, ...nodes].filter((pid) => !pid).length + NODE_COUNT - nodes.length;
  lab.expectWithin("processes missing in run.json", missingCount, "", { atMost: 0 });
}

const isReady = (url: string): Promise<boolean> =>
  fetch(`${url}/health/ready`, { signal: AbortSignal.timeout(2_000) }).then(
    async (response) =>
      response.ok && ((await response.json()) as { status: string }).status === "ready",
    () => false,
  );
