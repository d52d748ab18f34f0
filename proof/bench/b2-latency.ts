import { percentile } from "../world/figures.ts";
import type { Bench } from "./lib/bench.ts";
import { figure } from "./lib/summary.ts";
import {
  BY_DEBEZIUM,
  BY_HAND,
  CHANNELS,
  LIBRARY,
  openShops,
  POLLING,
} from "./shop/shops.ts";

/** With fewer orders, a single stall decides a round's p99. */
const LOAD = { orders: 1_000, perSecond: 100 };
const BOUNDS = [
  ["p50", BY_DEBEZIUM, 0.3],
  ["p50", POLLING, 0.5],
  ["p50", BY_HAND, 1.1],
  ["p99", POLLING, 1],
] as const;

export const b2: Bench = {
  id: "B2",
  title: `the first program of the library's README at ${LOAD.perSecond} orders a second: from the call to the commit of the shipment`,
  units: { p50: "ms", p99: "ms" },
  goals: BOUNDS.map(([metric, peer, atMost]) => ({
    name: `${metric} relative to ${peer}`,
    value: (r) => figure(r, LIBRARY, metric) / figure(r, peer, metric),
    atMost,
  })),
  limit:
    "Three waits for the disk, one after the other: the order's commit, the quorum queue, and the shipment's commit. The slowest hundredth comes in runs of neighbouring orders that queue after a stall, such as a collection of garbage. It waits longest in the consumer, where an event waits for the running batch and then needs three commands.",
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
