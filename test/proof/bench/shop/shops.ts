/**
 * Starts the example shops, which implement the same shop with the library and with its alternatives. Each shop is one
 * process, which runs its services and also places the orders.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { withDeadline } from "#harness/waits";
import type { BenchSetup, Figures } from "../lib/bench.ts";
import { registerCleanup } from "../lib/cleanups.ts";
import { DEBEZIUM, openDebezium } from "../lib/debezium.ts";
import { type Fixture, openFixture } from "../lib/fixture.ts";
import type { BenchOptions } from "../lib/options.ts";
import { resolveCode } from "../product/checkout.ts";
import { installOtherShops, installShops } from "./install.ts";

export const LIBRARY = "this library";
export const WITH_KEYS = "this library with idempotency keys";
export const WITH_AWAIT = "this library with awaited inserts";
export const CHANNELS = "@moleculer/channels (can lose or repeat events)";
export const BY_DEBEZIUM = "Debezium Server with an inbox";
export const POLLING = "a polling outbox";
export const POLLING_WITH_AWAIT = "a polling outbox with awaited inserts";
export const BY_HAND = "a hand-written change stream (a restart loses events)";
export const LIMIT =
  "a hand-written change stream with shared commits (a restart loses events)";
export const WITH_DEFAULTS = "this library with default options";
export const IN_PLAIN_MODE = "this library with plain: true";
export const WITH_OPTIONS = "this library, tuned";
export const READING_BY_HAND = "a polling outbox with three consumers";
export const IN_BULK = "a hand-written shop that does everything in bulk";

const PROGRAMS = {
  [WITH_DEFAULTS]: { file: "reading-library.mjs", key: "written" },
  [IN_PLAIN_MODE]: { file: "reading-library.mjs", key: "plain" },
  [WITH_OPTIONS]: { file: "reading-library.mjs", key: "options" },
  [READING_BY_HAND]: { file: "reading-by-hand.mjs", key: "hand" },
  [IN_BULK]: { file: "reading-by-hand.mjs", key: "bulk" },
  [LIBRARY]: { file: "library.mjs", key: "library" },
  [WITH_KEYS]: { file: "library.mjs", key: "keys" },
  [WITH_AWAIT]: { file: "library.mjs", key: "await" },
  [CHANNELS]: { file: "channels.mjs", key: "channels" },
  [BY_DEBEZIUM]: { file: "by-hand.mjs", key: DEBEZIUM },
  [POLLING]: { file: "by-hand.mjs", key: "polling" },
  [POLLING_WITH_AWAIT]: { file: "by-hand.mjs", key: "separate" },
  [BY_HAND]: { file: "by-hand.mjs", key: "stream" },
  [LIMIT]: { file: "by-hand.mjs", key: "limit" },
};
type ShopName = keyof typeof PROGRAMS;

interface Program {
  name: string;
  folder: string;
  file: string;
  key: string;
}

async function installPrograms(
  names: readonly ShopName[],
  against?: string,
): Promise<Program[]> {
  const folder = await installShops();
  const programs: Program[] = names.map((name) => ({ name, folder, ...PROGRAMS[name] }));
  if (!against) return programs;
  const otherCode = resolveCode(against);
  const otherFolder = await installOtherShops(otherCode.folder());
  return programs.flatMap((program) =>
    program.name.startsWith(LIBRARY)
      ? [
          program,
          {
            ...program,
            name: `${program.name} at ${otherCode.name}`,
            folder: otherFolder,
            key: `${program.key}-other`,
          },
        ]
      : program,
  );
}

export type Load = { orders: number } & ({ customers: number } | { perSecond: number });

export interface ShopMeasurement {
  /** The time from placing the first order to committing the last shipment. */
  milliseconds: number;
  /** The processor time that the shop's process has used during the measurement, in milliseconds. */
  nodeMs: number;
  /** For each order, the milliseconds from placing it to committing its shipment. */
  latencies: number[];
}

/**
 * The load that each shop gets before it is measured, so that the JIT compilers of Node and Java have finished their
 * work.
 */
export const WARM_UP_LOAD: Load = { orders: 6_000, customers: 32 };
const DEADLINE_MS = 300_000;

export async function openShops(
  options: BenchOptions,
  names: readonly ShopName[],
  load: Load,
  toFigures: (measurement: ShopMeasurement) => Figures,
): Promise<BenchSetup> {
  const programs = await installPrograms(names, options.against);
  const fixture = await openFixture();
  const debezium = names.includes(BY_DEBEZIUM)
    ? await openDebezium(options, fixture)
    : undefined;
  const shops: Shop[] = [];
  const variants = [];
  for (const program of programs) {
    const { name } = program;
    const publisher = name === BY_DEBEZIUM ? debezium : undefined;
    if (publisher && !publisher.isAvailable) continue;
    const shop = await startShop(program, fixture);
    shops.push(shop);
    const runLoad = (load: Load): Promise<ShopMeasurement> =>
      publisher ? publisher.whileResumed(() => shop.runLoad(load)) : shop.runLoad(load);
    await runLoad(WARM_UP_LOAD);
    variants.push({ name, measure: async () => toFigures(await runLoad(load)) });
  }
  const close = async (): Promise<void> => {
    for (const shop of shops) await shop.stop();
    await debezium?.close();
    await fixture.close();
  };
  return { variants, notes: debezium?.notes ?? [], close };
}

interface Shop {
  /**
   * Makes the shop place the orders of `load`, and returns the measurements.
   * @throws Error if the numbers of shipments and orders differ afterwards
   */
  runLoad(load: Load): Promise<ShopMeasurement>;
  stop(): Promise<void>;
}

async function startShop(
  { name, folder, file, key }: Program,
  fixture: Fixture,
): Promise<Shop> {
  const { MONGO_URL, AMQP_URL, DB_PREFIX } = fixture.world.env;
  const env = {
    MONGO_URL,
    AMQP_URL,
    DB_PREFIX: `${DB_PREFIX}_${key}`,
    RELAY: key,
    ...(key === DEBEZIUM && { OUTBOX_DB: fixture.database(DEBEZIUM).databaseName }),
  };
  const shop = fork(join(folder, file), { cwd: folder, env, execArgv: [] });
  const ended = once(shop, "exit");
  const stop = registerCleanup(async () => {
    shop.kill("SIGKILL");
    await ended;
  });
  const receiveMessage = async (): Promise<ShopMeasurement & { placed: number }> => {
    const [message] = await withDeadline(
      DEADLINE_MS,
      Promise.race([once(shop, "message"), ended.then(() => [])]),
    );
    if (!message) throw new Error(`The shop on ${name} has ended.`);
    return message;
  };
  await receiveMessage();
  const shipments = fixture.database(`${key}_shipping`).collection("shipments");
  const runLoad = async (load: Load): Promise<ShopMeasurement> => {
    shop.send(load);
    const { placed, ...measurement } = await receiveMessage();
    const shipped = await shipments.countDocuments();
    if (shipped !== placed)
      throw new Error(`The shop on ${name} shipped ${shipped} of ${placed} orders.`);
    return measurement;
  };
  return { runLoad, stop };
}
