import type { Bench } from "./lib/bench.ts";
import { figure } from "./lib/summary.ts";
import { BY_DEBEZIUM, CHANNELS, LIBRARY, openShops, POLLING } from "./shop/shops.ts";

const LOAD = { orders: 2_000, customers: 32 };
const PEERS = [
  [BY_DEBEZIUM, 1.3],
  [POLLING, 1.3],
  [CHANNELS, 0.8],
] as const;

export const orders: Bench = {
  id: "orders",
  title: `the library's shop: ${LOAD.customers} customers place ${LOAD.orders.toLocaleString("en")} orders, until the last shipment is committed`,
  units: { rate: "orders/s" },
  goals: PEERS.map(([peer, atLeast]) => ({
    name: `relative to ${peer}`,
    value: (r) => figure(r, LIBRARY, "rate") / figure(r, peer, "rate"),
    atLeast,
  })),
  limit:
    "The number of commands to MongoDB. The library commits simultaneous orders together, and their shipments too; " +
    "each peer needs a write or a transaction for every order and for every shipment.",
  warmUp: false,
  open: (options) =>
    openShops(options, [LIBRARY, ...PEERS.map(([peer]) => peer)], LOAD, (measured) => ({
      rate: (LOAD.orders * 1_000) / measured.milliseconds,
    })),
};
