/**
 * Passes `node:os` to the MongoDB driver. The driver would otherwise load it with `import()`, which fails in Jest's
 * CommonJS mode, and MongoDB would then reject the handshake.
 */
import os from "node:os";
import { MongoClient, type MongoClientOptions } from "mongodb";

/**
 * Returns the option `runtimeAdapters` if the driver supports it. Driver 7.0 does not need the option, and rejects it.
 */
export const chooseRuntimeOptions = (url: string): MongoClientOptions =>
  "runtime" in new MongoClient(url).options ? { runtimeAdapters: { os } } : {};
