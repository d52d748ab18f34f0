/** npm also forwards signals of the terminal, so a single Ctrl-C arrives twice. */
const SAME_MS = 1_000;

/**
 * Handles Ctrl-C and SIGTERM: cleans up, prints the results so far, and exits with 130. A second signal exits
 * immediately. An uncaught error gets the same clean-up, and exits with 1.
 */
export function onInterrupt(work: () => Promise<void>): void {
  let since: number | undefined;
  const end = (code: number): void => {
    since = performance.now();
    void work().finally(() => process.exit(code));
  };
  for (const name of ["SIGINT", "SIGTERM"] as const)
    process.on(name, () => {
      if (since === undefined) end(130);
      else if (performance.now() - since > SAME_MS) process.exit(130);
    });
  process.on("uncaughtException", (error) => {
    // Work that loses its connections in the clean-up fails. That must not end the process before its servers are stopped.
    if (since !== undefined) return;
    console.error(error);
    end(1);
  });
}
