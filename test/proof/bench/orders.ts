import type { Bench, Figures } from "./lib/bench.ts";
import { getFigure } from "./lib/summary.ts";
import {
  BY_DEBEZIUM,
  CHANNELS,
  IN_BULK,
  IN_PLAIN_MODE,
  LIBRARY,
  LIMIT,
  openShops,
  POLLING,
  POLLING_WITH_AWAIT,
  READING_BY_HAND,
  type ShopMeasurement,
  WARM_UP_LOAD,
  WITH_AWAIT,
  WITH_DEFAULTS,
  WITH_KEYS,
  WITH_OPTIONS,
} from "./shop/shops.ts";

const LOAD = { orders: 2_000, customers: 32 };
const PEERS = [
  [BY_DEBEZIUM, 1.3],
  [POLLING, 2],
  [CHANNELS, 1.3],
  [LIMIT, 0.65],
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

/** Compares a variant of the library with the same variant of the commit that `--against` names. */
const relativeToOtherCommit =
  (variant: string, figure: string): Bench["goals"][number]["value"] =>
  (round) => {
    const otherVariant = Object.keys(round).find((name) =>
      name.startsWith(`${variant} at `),
    );
    return (
      getFigure(round, variant, figure) / getFigure(round, otherVariant ?? "", figure)
    );
  };

const createRegressionGoals = (variants: readonly string[]): Bench["goals"] =>
  variants.flatMap((variant) => [
    {
      name: `The rate of ${variant}, relative to the other commit`,
      value: relativeToOtherCommit(variant, "rate"),
      atLeast: 0.95,
    },
    {
      name: `The processor time of ${variant}, relative to the other commit`,
      value: relativeToOtherCommit(variant, "node"),
      atMost: 1.05,
    },
  ]);

const UNITS = { rate: "orders/s", node: "ms an order" };
const toFigures = ({ milliseconds, nodeMs }: ShopMeasurement): Figures => ({
  rate: (LOAD.orders * 1_000) / milliseconds,
  node: nodeMs / LOAD.orders,
});

export const orders: Bench = {
  id: "orders",
  title: `${LOAD.customers} customers place ${LOAD.orders.toLocaleString("en")} orders in the shop, as fast as they can. We measure until the last shipment is committed. Each shop has first handled ${WARM_UP_LOAD.orders.toLocaleString("en")} orders, so that its code is compiled`,
  headline: "Orders that this shop places and ships",
  units: UNITS,
  goals: [
    ...PEERS.map(([peer, atLeast]) =>
      createRateGoal("The library's rate, relative to", LIBRARY, peer, atLeast),
    ),
    createRateGoal(
      "Its rate with idempotency keys, relative to",
      WITH_KEYS,
      POLLING,
      1.4,
    ),
    createRateGoal(
      "Its rate with awaited inserts, relative to",
      WITH_AWAIT,
      POLLING_WITH_AWAIT,
      0.8,
    ),
    ...createRegressionGoals([LIBRARY, WITH_KEYS, WITH_AWAIT]),
  ],
  limit:
    "The single thread of Node.js. With `later`, simultaneous orders share a commit, as in the fastest hand-written shop. That shop has equally large rows and indexes, so these are not the cause of the gap. The library does more for each order: it checks and copies data, builds an envelope, and stores receipts. Its own code takes about 40 % of the thread's time, and none of its functions more than 3 %. With awaited inserts, each order needs three commands in both shops, and the MongoDB driver takes about two thirds of the time.",
  warmUp: false,
  open: (options) =>
    openShops(
      options,
      [
        LIBRARY,
        WITH_KEYS,
        ...PEERS.map(([peer]) => peer),
        WITH_AWAIT,
        POLLING_WITH_AWAIT,
      ],
      LOAD,
      toFigures,
    ),
};

export const reading: Bench = {
  id: "reading",
  title:
    "The load is the same as in [orders](#orders), but the shop does more. Its action reads a customer, updates their credit and inserts the order, and three services consume the event. The tuned variant uses the [options for batches](../../mixins/docs/batches.md#on-request) (`group`, `preload`, `handleAll`, `pure` and `later`)",
  headline: "The same with database reads and three consumers",
  units: UNITS,
  goals: [
    createRateGoal(
      "The rate with default options, relative to",
      WITH_DEFAULTS,
      READING_BY_HAND,
      0.9,
    ),
    createRateGoal("The tuned rate, relative to", WITH_OPTIONS, READING_BY_HAND, 2.2),
    createRateGoal("The tuned rate, relative to", WITH_OPTIONS, IN_BULK, 0.75),
    ...createRegressionGoals([WITH_DEFAULTS, WITH_OPTIONS]),
  ],
  limit:
    "The single thread of Node.js. With its default options, the library sends the same six commands for an order as the hand-written shop. The MongoDB driver then takes about 60 % of the time, and the library's own code a quarter. When tuned, it sends no more commands than the hand-written bulk version. The remaining difference is its work for each call and each message, in which no function stands out.",
  warmUp: false,
  open: (options) =>
    openShops(
      options,
      [WITH_DEFAULTS, WITH_OPTIONS, READING_BY_HAND, IN_BULK],
      LOAD,
      toFigures,
    ),
};

export const plain: Bench = {
  id: "plain",
  title: "The shop of `reading` runs with and without the option `plain`",
  units: UNITS,
  goals: [
    createRateGoal("The default rate, relative to", WITH_DEFAULTS, IN_PLAIN_MODE, 1),
    ...createRegressionGoals([IN_PLAIN_MODE]),
  ],
  warmUp: false,
  open: (options) => openShops(options, [WITH_DEFAULTS, IN_PLAIN_MODE], LOAD, toFigures),
};
