import type { Bench, Figures } from "./lib/bench.ts";
import { getFigure } from "./lib/summary.ts";
import {
  BY_DEBEZIUM,
  CHANNELS,
  IN_BULK,
  IN_PLAIN_MODE,
  LIBRARY,
  OTHER_LIBRARY,
  openShops,
  POLLING,
  POLLING_WITH_AWAIT,
  READING_BY_HAND,
  type ShopMeasurement,
  WITH_AWAIT,
  WITH_DEFAULTS,
  WITH_KEYS,
  WITH_OPTIONS,
  WITHOUT_RESTORE_INPUT,
} from "./shop/shops.ts";

const LOAD = { orders: 2_000, customers: 32 };
const PEERS = [
  [BY_DEBEZIUM, 1.3],
  [POLLING, 1.3],
  [CHANNELS, 1.3],
] as const;

const createRateGoal = (
  label: string,
  variant: string,
  peer: string,
  atLeast: number,
): Bench["goals"][number] => ({
  name: `${label} ${peer}`,
  value: (round) => getFigure(round, variant, "rate") / getFigure(round, peer, "rate"),
  atLeast,
});

const relativeToOtherLibrary =
  (figure: string): Bench["goals"][number]["value"] =>
  (round) => {
    const otherVariant = Object.keys(round).find((name) =>
      name.startsWith(OTHER_LIBRARY),
    );
    return (
      getFigure(round, LIBRARY, figure) / getFigure(round, otherVariant ?? "", figure)
    );
  };

const UNITS = { rate: "orders/s", node: "ms an order" };
const toFigures = ({ milliseconds, nodeMs }: ShopMeasurement): Figures => ({
  rate: (LOAD.orders * 1_000) / milliseconds,
  node: nodeMs / LOAD.orders,
});

export const orders: Bench = {
  id: "orders",
  title: `${LOAD.customers} customers place ${LOAD.orders.toLocaleString("en")} orders in the shop, as fast as they can. We measure until the last shipment is committed`,
  headline: "Orders that this shop places and ships",
  units: UNITS,
  goals: [
    ...PEERS.map(([peer, atLeast]) =>
      createRateGoal("The library's rate, relative to", LIBRARY, peer, atLeast),
    ),
    createRateGoal("Its rate with idempotency keys, relative to", WITH_KEYS, POLLING, 1),
    createRateGoal(
      "Its rate with awaited inserts, relative to",
      WITH_AWAIT,
      POLLING_WITH_AWAIT,
      0.8,
    ),
    {
      name: "Its rate, relative to the other commit",
      value: relativeToOtherLibrary("rate"),
      atLeast: 0.95,
    },
    {
      name: "Its processor time, relative to the other commit",
      value: relativeToOtherLibrary("node"),
      atMost: 1.05,
    },
  ],
  limit:
    "With `later`, the library commits simultaneous orders together, whereas the hand-written shops need one transaction for each order. With awaited inserts, both send the same commands, and the library is slower because it does more for each order: it builds an envelope, keeps published events, and has seven indexes on its outbox instead of one. No single function stands out, and the change stream is not the cause. The row with `restoreInput: false` shows how much the shop saves without that option.",
  warmUp: false,
  open: (options) =>
    openShops(
      options,
      [
        LIBRARY,
        WITH_KEYS,
        ...PEERS.map(([peer]) => peer),
        WITH_AWAIT,
        WITHOUT_RESTORE_INPUT,
        POLLING_WITH_AWAIT,
      ],
      LOAD,
      toFigures,
    ),
};

export const reading: Bench = {
  id: "reading",
  title:
    "The load is the same as in [orders](#orders), but the shop does more. Its action reads a customer, updates their credit and inserts the order, and three services consume the event. The tuned variant uses the [options for batches](../../mixins/docs/batches.md#on-request) (`group`, `preload`, `handleAll`, `pure` and `later`) and `restoreInput: false`",
  headline: "The same with database reads and three consumers",
  units: UNITS,
  goals: [
    createRateGoal(
      "The rate with default options, relative to",
      WITH_DEFAULTS,
      READING_BY_HAND,
      1,
    ),
    createRateGoal(
      "The rate with default options, relative to",
      WITH_DEFAULTS,
      IN_PLAIN_MODE,
      1,
    ),
    createRateGoal("The tuned rate, relative to", WITH_OPTIONS, READING_BY_HAND, 2.2),
    createRateGoal("The tuned rate, relative to", WITH_OPTIONS, IN_BULK, 0.8),
  ],
  limit:
    "The single thread of Node.js is fully used. With its default options, the library sends the same six commands as the hand-written shop, but it also checks and copies data and builds envelopes. No single function stands out in the profile, and about 15 % of the time is in the library's own code. When tuned, it sends as few commands as the hand-written bulk version. The remaining difference is its work for each call and each message.",
  warmUp: false,
  open: (options) =>
    openShops(
      options,
      [WITH_DEFAULTS, IN_PLAIN_MODE, WITH_OPTIONS, READING_BY_HAND, IN_BULK],
      LOAD,
      toFigures,
    ),
};
