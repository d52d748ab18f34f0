import { pause } from "./pause.ts";

const PROBE_MS = 2_000;

/** `navigator.onLine` knows nothing of a bad reception, or of a server that restarts. */
const isReachable = (): Promise<boolean> =>
  fetch("/app/", { method: "HEAD", cache: "no-store" }).then(
    ({ ok }) => ok,
    () => false,
  );

/**
 * For files of the portal that could not be loaded; a browser remembers a failed import until a reload. If the server
 * answers at once, the connection was not the cause, and reloading might never end.
 */
export async function reloadWhenReachable(signal?: AbortSignal): Promise<void> {
  if (navigator.onLine && (await isReachable())) return;
  do await pause(PROBE_MS);
  while (!signal?.aborted && !(await isReachable()));
  if (!signal?.aborted) location.reload();
}
