/** The driver loads `node:os` with `import()`, which fails in jest's CommonJS mode. MongoDB then refuses its handshake. */
import os from "node:os";
import { MongoClient, type MongoClientOptions } from "mongodb";

/** Driver 7.0 needs no such option, and refuses it. */
export const chooseRuntimeOptions = (url: string): MongoClientOptions =>
  "runtime" in new MongoClient(url).options ? { runtimeAdapters: { os } } : {};
