/** npm also forwards signals of the terminal, so a single Ctrl-C arrives twice. */
const SAME_MS = 1_000;

/**
 * Handles Ctrl-C and SIGTERM: cleans up, prints the results so far, and exits with 130. A second signal exits
 * immediately.
 */
export function onInterrupt(work: () => Promise<void>): void {
  let since: number | undefined;
  for (const name of ["SIGINT", "SIGTERM"] as const)
    process.on(name, () => {
      if (since === undefined) {
        since = performance.now();
        // Work that loses its connections fails. That must not end the process before its servers are stopped.
        process.on("uncaughtException", () => {});
        void work().finally(() => process.exit(130));
      } else if (performance.now() - since > SAME_MS) process.exit(130);
    });
}
