/** The real `npm start` with its own mongod and RabbitMQ; nodes and servers are killed by turns, under load. */
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { npmStart, type Started } from "../../world/npm-start.ts";
import { Rest } from "../../world/product.ts";
import { signal } from "../../world/signals.ts";
import { waitFor } from "../../world/waits.ts";
import { settle } from "../lib/house.ts";
import { ADMIN_PASSWORD, type Lab } from "../lib/lab.ts";
import { scenario } from "../lib/scenario.ts";

const KILLS = 12;
const WITHIN_MS = 30_000;
const EVERY_MS = WITHIN_MS / KILLS;
const RESIDENTS = 6;
const NODES = 2;
const ENV = {
  NODES: String(NODES),
  PORT: "0",
  RATE_LIMIT_PER_MINUTE: "0",
  RATE_LIMIT_AUTH_PER_MINUTE: "0",
  ADMIN_PASSWORD,
};

let product: Started;
const victims = { mongod: 0, RabbitMQ: 0, nodes: 0 };

export default scenario({
  row: 29,
  name: "server-kills",
  fault:
    "Under load, the nodes, MongoDB and RabbitMQ of `npm start` are killed 12 times in 30 s.",
  domain: "product",
  alone: "it starts the whole product itself",
  deadlineMs: 300_000,
  async own(dataDir) {
    product = npmStart(ENV, join(dataDir, "server-kills"));
    await product.said(/^ready /m, 120_000).catch(async (error: unknown) => {
      await product.dispose();
      throw error;
    });
    const { mongoUrl, amqpUrl, managementUrl } = run();
    return {
      mongoUrl,
      amqpUrl,
      managementUrl: new URL(managementUrl as string).origin,
      env: { DB_PREFIX: "app", AMQP_URL: amqpUrl },
      stop: () => product.dispose(),
    };
  },
  async run(lab) {
    const { url } = run();
    const settled = await settle(new Rest(url));
    const residents = Array.from({ length: RESIDENTS }, () =>
      lab.addResident(settled, () => url),
    );
    await delay(2_000);
    const before = run();
    for (let turn = 0; turn < KILLS; turn++) {
      await kill(turn);
      await delay(EVERY_MS);
    }
    const killedAt = performance.now();
    await waitFor(() => isReady(url), {
      deadlineMs: 60_000,
      message: "a product that is ready again",
      everyMs: 100,
    });
    const healedMs = performance.now() - killedAt;
    lab.promise("ready again", healedMs / 1_000, "s", { atMost: 30 });
    promiseTruth(lab, before);
    const tickets = residents.map(({ told }) => told).join("; ");
    const { mongod, RabbitMQ, nodes } = victims;
    return {
      happened: `killed: mongod ${mongod}, RabbitMQ ${RabbitMQ}, nodes ${nodes} times; ${tickets}`,
      healedMs,
    };
  },
});

function run(): NonNullable<ReturnType<Started["run"]>> {
  const now = product.run();
  if (!now) throw new Error(`There is no run.json:\n${product.output()}`);
  return now;
}

/** Kills the victims in rotation, skipping any that is already dead. */
async function kill(turn: number): Promise<void> {
  const living = (): [keyof typeof victims, number][] => {
    const { mongod, rabbitmq, nodes } = run().pids;
    const all: [keyof typeof victims, number | null | undefined][] = [
      ["nodes", nodes[turn % Math.max(1, nodes.length)]],
      ["mongod", mongod],
      ["RabbitMQ", rabbitmq],
    ];
    const inTurn = [...all.slice(turn % all.length), ...all.slice(0, turn % all.length)];
    return inTurn.flatMap(([name, pid]) => (pid ? [[name, pid]] : []));
  };
  const [name, pid] = await waitFor(() => living()[0], {
    deadlineMs: 20_000,
    message: "somebody to kill",
  });
  victims[name]++;
  signal(pid, "SIGKILL");
  await waitFor(() => !JSON.stringify(run().pids).includes(String(pid)), {
    deadlineMs: 1_000,
    message: `run.json to be true again after the end of ${name}`,
  });
}

/** Checks that run.json has the same addresses as before, and lists every process. */
function promiseTruth(lab: Lab, before: ReturnType<typeof run>): void {
  const after = run();
  const moved = (["url", "mongoUrl", "amqpUrl", "managementUrl"] as const).filter(
    (name) => after[name] !== before[name],
  );
  lab.promise("addresses that have moved", moved.length, "", { atMost: 0 });
  const { mongod, rabbitmq, nodes } = after.pids;
  const missing =
    [mongod, rabbitmq, ...nodes].filter((pid) => !pid).length + NODES - nodes.length;
  lab.promise("processes missing in run.json", missing, "", { atMost: 0 });
}

const isReady = (url: string): Promise<boolean> =>
  fetch(`${url}/health/ready`, { signal: AbortSignal.timeout(2_000) }).then(
    async (answer) =>
      answer.ok && ((await answer.json()) as { status: string }).status === "ready",
    () => false,
  );
