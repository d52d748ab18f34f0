import type { Bench } from "./lib/bench.ts";
import { figure } from "./lib/summary.ts";
import {
  BY_DEBEZIUM,
  CHANNELS,
  LIBRARY,
  openShops,
  POLLING,
  WITH_KEYS,
} from "./shop/shops.ts";

const LOAD = { orders: 2_000, customers: 32 };
const PEERS = [
  [BY_DEBEZIUM, 1.3],
  [POLLING, 1.3],
  [CHANNELS, 1.3],
] as const;

const compare = (
  label: string,
  ours: string,
  peer: string,
  atLeast: number,
): Bench["goals"][number] => ({
  name: `${label} ${peer}`,
  value: (r) => figure(r, ours, "rate") / figure(r, peer, "rate"),
  atLeast,
});

export const orders: Bench = {
  id: "orders",
  title: `the first program of the library's README: ${LOAD.customers} customers place ${LOAD.orders.toLocaleString("en")} orders, until the last shipment is committed`,
  units: { rate: "orders/s" },
  goals: [
    ...PEERS.map(([peer, atLeast]) => compare("relative to", LIBRARY, peer, atLeast)),
    compare("with keys, relative to", WITH_KEYS, POLLING, 1),
  ],
  limit:
    "The number of commands to MongoDB. The library commits simultaneous orders together, and their shipments too. " +
    "The hand-written shops batch their shipments, and need a transaction for every order.",
  warmUp: false,
  open: (options) =>
    openShops(
      options,
      [LIBRARY, WITH_KEYS, ...PEERS.map(([peer]) => peer)],
      LOAD,
      (measured) => ({
        rate: (LOAD.orders * 1_000) / measured.milliseconds,
      }),
    ),
};
