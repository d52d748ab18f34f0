/** Tests are ES modules that Node loads directly, with types stripped. Import globals from @jest/globals. */
export default {
  testEnvironment: "node",
  runtime: "<rootDir>/test/support/jest/runtime.cjs",
  testSequencer: "<rootDir>/test/support/jest/sequencer.cjs",
  testMatch: ["<rootDir>/test/**/*.test.ts"],
  maxWorkers: 2,
  // A worker's heap grows with each file. At 2.8 GB, garbage collections took seconds and caused missed heartbeats.
  workerIdleMemoryLimit: "1GB",
  // On busy cores, a worker needs more than the default 0.5 s to exit, and jest would report a leak.
  workerGracefulExitTimeout: 10_000,
  // Ends what hangs. Waits in tests have their own, shorter limits, which say what did not come.
  testTimeout: 600_000,
};
