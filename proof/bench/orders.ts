import type { Bench, Figures } from "./lib/bench.ts";
import { figure } from "./lib/summary.ts";
import {
  AS_WRITTEN,
  BY_DEBEZIUM,
  CHANNELS,
  IN_BULK,
  IN_PLAIN_MODE,
  LIBRARY,
  type Measured,
  openShops,
  POLLING,
  READING_BY_HAND,
  WITH_KEYS,
  WITH_OPTIONS,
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

const UNITS = { rate: "orders/s", node: "ms an order" };
const toFigures = ({ milliseconds, nodeMs }: Measured): Figures => ({
  rate: (LOAD.orders * 1_000) / milliseconds,
  node: nodeMs / LOAD.orders,
});

export const orders: Bench = {
  id: "orders",
  title: `the first program of the library's README: ${LOAD.customers} customers place ${LOAD.orders.toLocaleString("en")} orders, until the last shipment is committed`,
  units: UNITS,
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
      toFigures,
    ),
};

export const reading: Bench = {
  id: "reading",
  title:
    "the same load for a program that reads: its action reads, updates and inserts, and three services consume its event",
  units: UNITS,
  goals: [
    compare("as written, relative to", AS_WRITTEN, READING_BY_HAND, 1),
    compare("as written, relative to", AS_WRITTEN, IN_PLAIN_MODE, 1),
    compare("with options, relative to", WITH_OPTIONS, READING_BY_HAND, 2.2),
    compare("with options, relative to", WITH_OPTIONS, IN_BULK, 0.8),
  ],
  limit:
    "The node's one thread. As written, the library sends the same six commands as the hand-written shop, and its guards, " +
    "copies and envelopes come on top; the profile is flat, with about 15 % in the library's own code. With the options, it " +
    "sends as few commands as the bulk version, and what remains is the work for each call and each delivery.",
  warmUp: false,
  open: (options) =>
    openShops(
      options,
      [AS_WRITTEN, IN_PLAIN_MODE, WITH_OPTIONS, READING_BY_HAND, IN_BULK],
      LOAD,
      toFigures,
    ),
};
