/**
 * Measures one service on 1, 2 and 4 nodes. `npm run scale` runs this benchmark, and docs/operators/scaling.md explains
 * its results.
 */
import type { Bench } from "./lib/bench.ts";
import { openConsumers } from "./lib/consumers.ts";
import { getFigure, type Round } from "./lib/summary.ts";

const NODE_COUNTS = [1, 2, 4];
const formatVariantName = (nodes: number): string =>
  `${nodes} ${nodes === 1 ? "node" : "nodes"}`;
/** Returns the metric with `nodes` nodes, divided by the metric with one node. */
const relativeToOneNode = (round: Round, nodes: number, metric: string): number =>
  getFigure(round, formatVariantName(nodes), metric) /
  getFigure(round, formatVariantName(1), metric);

export const nodes: Bench = {
  id: "nodes",
  title: "scale: one service (search) on 1, 2 and 4 nodes that share its queue",
  units: {
    rate: "events/s",
    p50: "ms at 200/s",
    p99: "ms at 200/s",
    "node ms": "an event",
    "mongod ms": "an event",
    "RabbitMQ ms": "an event",
  },
  maxRounds: 3,
  warmUp: false,
  goals: [
    {
      name: "events a second of 2 nodes, of 1",
      value: (round) => relativeToOneNode(round, 2, "rate"),
      atLeast: 1,
    },
    {
      name: "events a second of 4 nodes, of 1",
      value: (round) => relativeToOneNode(round, 4, "rate"),
      atLeast: 1,
    },
    {
      name: "processor time of the nodes for an event, 4 nodes, of 1",
      value: (round) => relativeToOneNode(round, 4, "node ms"),
      atMost: 1.5,
    },
  ],
  async open() {
    const { drain, close } = await openConsumers();
    const variants = NODE_COUNTS.map((nodes) => ({
      name: formatVariantName(nodes),
      measure: () => drain(nodes),
    }));
    return { variants, close };
  },
};
