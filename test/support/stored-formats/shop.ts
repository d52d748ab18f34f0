/**
 * Installs the library for the example shop in an empty folder. The shop gets its own servers, because it uses the
 * default database and queue names.
 */
import { cpSync, globSync, rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { MongoClient } from "mongodb";
import { ROOT } from "#harness/root";
import { startMongod } from "../../../cli/servers/mongod.ts";
import { buildLibrary } from "../../../scripts/build/library.ts";
import { writeFiles } from "../../../scripts/released/library.ts";
import { makeScratch } from "../compiler.ts";
import type { Defer } from "../fixtures/set-up.ts";
import type { StoredCollection } from "./databases.ts";
import type { StoredQueues } from "./queues.ts";

export interface ShopRecording {
  at: string;
  collections: StoredCollection[];
  rabbit: StoredQueues;
  /** The responses of `orders.place`, by article. The article is also the idempotency key. */
  placed: Record<string, { orderId: string }>;
  /** From 1.4.0 on: the pause of the shop's scheduled job type. */
  pause?: { service: string; kind: string; reason: string };
  /**
   * From 1.5.0 on: the article of a discarded event, a copy of which waits in the queue. In these recordings, the
   * schedule has also run once.
   */
  discarded?: string;
}

export const shopRecordingFile = (release: string): string =>
  join(ROOT, "test/released/programs", release, "shop.json");

/** Returns the releases whose shop has been recorded. */
export const listShopRecordings = (): string[] =>
  globSync(shopRecordingFile("*"))
    .map((file) => basename(dirname(file)))
    .sort();

/**
 * Builds the library of the checkout `root`, installs it in a new folder, and starts a MongoDB for it. Its peer
 * dependencies come from this repository.
 */
export async function installLibrary(root: string, defer: Defer) {
  const folder = makeScratch();
  defer(() => rmSync(folder, { recursive: true, force: true }));
  const installed = join(folder, "node_modules/@residents/backbone");
  await buildLibrary(root, join(installed, "dist"));
  cpSync(join(root, "mixins/package.json"), join(installed, "package.json"));
  cpSync(join(ROOT, "test/support/stored-formats/shop"), folder, { recursive: true });
  writeFiles(folder, { "package.json": "{}" });
  const mongod = await startMongod({
    dataDir: folder,
    binDir: join(ROOT, ".data/bin"),
    port: 28_380,
    forTests: true,
  });
  defer(() => mongod.stop());
  const client = new MongoClient(mongod.url);
  defer(() => client.close());
  return { folder, mongoUrl: mongod.url, client };
}
