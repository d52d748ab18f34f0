import { fileURLToPath } from "node:url";
import { switchNode } from "./test/support/jest/switch-node.mjs";

// An editor starts Jest with the system's Node, which may be too old for this code.
if (Number.parseInt(process.versions.node, 10) < 24)
  await switchNode(fileURLToPath(new URL("node_modules/.bin/node", import.meta.url)));

/** Tests are ES modules that Node loads directly, with types stripped. */
export default {
  transform: {},
  testEnvironment: "<rootDir>/test/support/jest/environment.cjs",
  runner: "<rootDir>/test/support/jest/runner.cjs",
  runtime: "<rootDir>/test/support/jest/runtime.cjs",
  testSequencer: "<rootDir>/test/support/jest/sequencer.cjs",
  testMatch: ["<rootDir>/test/**/*.test.ts"],
  // The benchmarks keep a copy of the library in `.data/shops`, and the manual's site has packages of its own.
  modulePathIgnorePatterns: ["<rootDir>/.data/shops/", "<rootDir>/site/"],
  coverageProvider: "v8",
  collectCoverageFrom: [
    "{mixins,services,repl}/**/*.ts",
    "!**/*.d.ts",
    "!mixins/dist/**",
  ],
  maxWorkers: 2,
  // A worker's heap grows with each file. At 2.8 GB, garbage collections took seconds and caused missed heartbeats.
  workerIdleMemoryLimit: "1GB",
  // On busy cores, a worker needs more than the default 0.5 s to exit, and jest would report a leak.
  workerGracefulExitTimeout: 10_000,
  // Ends what hangs. Waits in tests have their own, shorter limits, which say what did not come.
  testTimeout: 600_000,
};
