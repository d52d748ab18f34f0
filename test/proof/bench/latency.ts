import { percentile } from "#harness/figures";
import type { Bench } from "./lib/bench.ts";
import { getFigure } from "./lib/summary.ts";
import {
  BY_DEBEZIUM,
  BY_HAND,
  CHANNELS,
  LIBRARY,
  openShops,
  POLLING,
} from "./shop/shops.ts";

/**
 * The load of one round. It has 1,000 orders, because with fewer orders a single stall would decide the round's 99th
 * percentile.
 */
const LOAD = { orders: 1_000, perSecond: 100 };
const MAX_RATIOS = [
  ["p50", BY_DEBEZIUM, 0.3],
  ["p50", POLLING, 0.5],
  ["p50", BY_HAND, 1.1],
  ["p99", POLLING, 1],
] as const;

export const latencyBench: Bench = {
  id: "latency",
  title: `The shop gets ${LOAD.perSecond} orders a second. We measure the time from the call that places an order until its shipment is committed`,
  headline: "Median time from an order to its shipment in a small shop",
  units: { p50: "ms", p99: "ms" },
  goals: MAX_RATIOS.map(([metric, peer, atMost]) => ({
    name: `The library's ${metric}, relative to ${peer}`,
    value: (round) => getFigure(round, LIBRARY, metric) / getFigure(round, peer, metric),
    atMost,
  })),
  limit:
    "An order waits for the disk three times in a row: for its own commit, for RabbitMQ's queue, and for the shipment's commit. The slowest 1 % are orders that pile up behind a short stall, such as a garbage collection. They lose most time in the consumer, where an event waits for the running batch and then needs three commands to MongoDB.",
  warmUp: false,
  open: (options) =>
    openShops(
      options,
      [LIBRARY, BY_HAND, BY_DEBEZIUM, POLLING, CHANNELS],
      LOAD,
      ({ latencies }) => ({
        p50: percentile(latencies, 0.5),
        p99: percentile(latencies, 0.99),
      }),
    ),
};
