import { performance } from "node:perf_hooks";
import { setTimeout as delay } from "node:timers/promises";
import { rssOf } from "../world/figures.ts";
import { npmStart } from "../world/npm-start.ts";
import { createVhost, testServers, uniquePrefix } from "../world/servers.ts";
import type { Bench, Figures } from "./lib/bench.ts";
import { child } from "./lib/children.ts";
import { figure } from "./lib/summary.ts";

const IDLE_MS = 20_000;

export const b8: Bench = {
  id: "B8",
  title: "a warm start with every service, and what the node takes when idle",
  units: { start: "s", rss: "MB" },
  // The first round is not counted, because it creates the databases and queues.
  maxRounds: 3,
  goals: [
    {
      name: "start to ready, servers up, s",
      value: (r) => figure(r, "npm start", "start"),
      atMost: 4,
    },
    {
      name: "RSS of the idle node, MB",
      value: (r) => figure(r, "npm start", "rss"),
      atMost: 200,
    },
  ],
  limit: "Loading the modules of all services, even from the compile cache.",
  async open() {
    const vhost = await createVhost();
    const settings = {
      MONGO_URL: testServers().mongoUrl,
      AMQP_URL: vhost.amqpUrl,
      DB_PREFIX: uniquePrefix(),
      PORT: "0",
      METRICS_PORT: "0",
    };
    return {
      variants: [{ name: "npm start", measure: () => startOnce(settings, IDLE_MS) }],
      close: () => vhost.dispose(),
    };
  },
};

async function startOnce(
  settings: Record<string, string>,
  idleMs: number,
): Promise<Figures> {
  const since = performance.now();
  const product = npmStart(settings);
  const dispose = child(() => product.dispose());
  try {
    await product.said(/^ready http/m);
    const start = (performance.now() - since) / 1000;
    await delay(idleMs);
    return { start, rss: rssOf(product.run()?.pids.nodes[0]) };
  } finally {
    await dispose();
  }
}
