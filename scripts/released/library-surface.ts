/**
 * Describes the library's run-time interface, for the comparison with the last release: the exports of each entry
 * point, the supported versions of Node and of the peer dependencies, and the options.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { ServiceBroker } from "moleculer";
import type * as Library from "#backbone";
import { toEntryFile } from "../build/library-entries.ts";
import type { Surface } from "./surface.ts";

interface Manifest {
  exports: Record<string, unknown>;
  engines: Record<string, string>;
  peerDependencies: Record<string, string>;
}

const REQUIRED_OPTIONS = {
  mongoUrl: "mongodb://localhost/?replicaSet=rs0",
  amqpUrl: "amqp://localhost",
};

/**
 * Sample values at the limits of each option's range. A release records which of them it accepts, and later releases
 * must accept those too.
 */
const OPTION_SAMPLES: Partial<Record<keyof Library.BackboneOptions, unknown[]>> = {
  mongoUrl: ["mongodb://user:secret@one:27017,two:27017/shop?replicaSet=rs0"],
  amqpUrl: [false, "amqps://user:secret@one:5671,two:5671/shop"],
  managementUrl: ["", "https://localhost:15671"],
  exchange: ["a", "Shop_1.events:eu-west"],
  retryDelaysSeconds: [[], [0.001, 86_400], [5, 5, 1]],
  prefetch: [1, 2_000],
  ordered: [[], ["shipping"]],
  retention: [
    { outboxDays: 1, inboxDays: 1, deadLetterDays: 0 },
    { outboxDays: 3_650, inboxDays: 3_650, deadLetterDays: 3_650 },
  ],
  relay: [true, false],
  relayOptions: [
    { leaseMs: 500, window: 1, sweepMs: 500, unrouted: "keep" },
    { leaseMs: 60_000, window: 10_000, sweepMs: 3_600_000, unrouted: "drop" },
  ],
  metricPrefix: ["a", "Shop_1"],
  contracts: [[], [{ service: "orders", events: {}, consumes: [] }]],
  tenantField: ["tenantId"],
};

const readManifest = (folder: string): Manifest =>
  JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));

/** Returns the entry points in the package's `exports`, such as `.` and `./testing`, without the JSON files. */
export const readEntries = (folder: string): string[] =>
  Object.keys(readManifest(folder).exports).filter((path) => !path.endsWith(".json"));

export const toSpecifier = (entry: string): string => join("@residents/backbone", entry);

/**
 * Imports the library, and returns the description of its options, its exports and the versions that it supports.
 * @param folder the library's source folder
 */
export async function loadLibrarySurface(folder: string): Promise<Surface> {
  const load = (entry: string) =>
    import(pathToFileURL(join(folder, toEntryFile(entry))).href);
  const { engines, peerDependencies } = readManifest(folder);
  const surface = buildOptionSurface(await load("."));
  for (const entry of readEntries(folder))
    surface[`entry ${toSpecifier(entry)}`] = {
      has: { exports: Object.keys(await load(entry)) },
    };
  for (const [name, range] of Object.entries({ ...engines, ...peerDependencies }))
    surface[`peer ${name}`] = { has: { versions: range.split(" || ") } };
  return surface;
}

function buildOptionSurface({ backbone, SetupError }: typeof Library): Surface {
  const accepts = (name: string, value: unknown): boolean => {
    try {
      backbone({ ...REQUIRED_OPTIONS, [name]: value });
      return true;
    } catch (error) {
      if (error instanceof SetupError) return false;
      throw error;
    }
  };
  // This broker is only used to read the default settings. It is never started, so it opens no connections.
  const broker = new ServiceBroker({
    logger: false,
    skipProcessEventRegistration: true,
    middlewares: [backbone(REQUIRED_OPTIONS)],
  });
  const { exchange, retryDelaysSeconds, prefetch, ordered, retention, relay } =
    broker.backbone.settings;
  const database = broker.backbone.database("orders").databaseName;
  const surface: Surface = {
    "defaults of backbone()": {
      fixed: {
        exchange,
        database,
        retryDelaysSeconds,
        prefetch,
        ordered,
        ...retention,
        ...relay,
      },
    },
  };
  for (const [name, samples] of Object.entries(OPTION_SAMPLES)) {
    const values = samples
      .filter((value) => accepts(name, value))
      .map((value) => JSON.stringify(value));
    surface[`option ${name}`] = { has: { values } };
  }
  return surface;
}
