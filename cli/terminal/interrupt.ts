/** A second signal within this time is ignored. npm forwards the terminal's signals, so a single Ctrl-C arrives twice. */
const DUPLICATE_SIGNAL_MS = 1_000;

/**
 * On Ctrl-C or SIGTERM, runs `cleanUp` and then exits with code 130. Another signal more than a second later exits
 * without waiting for `cleanUp`. An uncaught error also runs `cleanUp`, and exits with code 1.
 */
export function onInterrupt(cleanUp: () => Promise<void>): void {
  let cleanupStartedAt: number | undefined;
  const cleanUpAndExit = (code: number): void => {
    cleanupStartedAt = performance.now();
    void cleanUp().finally(() => process.exit(code));
  };
  for (const signal of ["SIGINT", "SIGTERM"] as const)
    process.on(signal, () => {
      if (cleanupStartedAt === undefined) cleanUpAndExit(130);
      else if (performance.now() - cleanupStartedAt > DUPLICATE_SIGNAL_MS)
        process.exit(130);
    });
  process.on("uncaughtException", (error) => {
    // Errors during the clean-up are ignored. Running work fails when the clean-up closes its connections, and that
    // must not end the process before the servers are stopped.
    if (cleanupStartedAt !== undefined) return;
    console.error(error);
    cleanUpAndExit(1);
  });
}
