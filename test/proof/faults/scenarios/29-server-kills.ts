/**
 * Runs the real `npm start`, which starts its own MongoDB and RabbitMQ. Its nodes and servers are killed in turn under
 * load.
 */
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { Rest } from "#harness/product";
import { sendSignal } from "#harness/signals";
import { waitFor } from "#harness/waits";
import type { RunFile } from "../../../../cli/installation/run-file.ts";
import { createFixture } from "../lib/fixture.ts";
import type { Lab } from "../lib/lab.ts";
import { scenario } from "../lib/scenario.ts";
import { StartedProduct } from "../lib/started-product.ts";

const KILL_COUNT = 12;
const KILL_PHASE_MS = 30_000;
const KILL_INTERVAL_MS = KILL_PHASE_MS / KILL_COUNT;
const RESIDENT_COUNT = 6;
const NODE_COUNT = 2;

const product = new StartedProduct();
const killCounts = { mongod: 0, RabbitMQ: 0, nodes: 0 };

export default scenario({
  row: 29,
  name: "server-kills",
  fault:
    "Under load, the nodes, MongoDB and RabbitMQ of `npm start` are killed 12 times in 30 s.",
  domain: "product",
  alone: "it starts the whole product itself",
  deadlineMs: 300_000,
  startServers: (dataDir) =>
    product.start(join(dataDir, "server-kills"), { NODES: String(NODE_COUNT) }),
  async run(lab) {
    const { url } = product.readRunFile();
    const fixture = await createFixture(new Rest(url));
    const residents = Array.from({ length: RESIDENT_COUNT }, () =>
      lab.addResident(fixture, () => url),
    );
    await delay(2_000);
    const initialRunFile = product.readRunFile();
    for (let turn = 0; turn < KILL_COUNT; turn++) {
      await killNext(turn);
      await delay(KILL_INTERVAL_MS);
    }
    const killedAt = performance.now();
    await waitFor(() => product.isReady(), {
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

/** Kills a node, MongoDB or RabbitMQ, in rotation by `turn`. If that process is already dead, the next one is killed. */
async function killNext(turn: number): Promise<void> {
  const listLiveProcesses = (): [keyof typeof killCounts, number][] => {
    const { mongod, rabbitmq, nodes } = product.readRunFile().pids;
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
  await waitFor(() => !JSON.stringify(product.readRunFile().pids).includes(String(pid)), {
    deadlineMs: 1_000,
    message: `run.json to be true again after the end of ${name}`,
  });
}

/**
 * Checks that run.json, in which `npm start` lists its addresses and processes, still has the same addresses and lacks
 * no process.
 */
function expectAccurateRunFile(lab: Lab, initialRunFile: RunFile): void {
  const currentRunFile = product.readRunFile();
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
