import { pause } from "./pause.ts";

const PROBE_INTERVAL_MS = 2_000;

/**
 * Checks whether the server responds. `navigator.onLine` is not enough, because it stays true during bad reception or a
 * server restart.
 */
const isReachable = (): Promise<boolean> =>
  fetch("/app/", { method: "HEAD", cache: "no-store" }).then(
    ({ ok }) => ok,
    () => false,
  );

/**
 * Waits until the server is reachable again, and then reloads the page. Call it when a file of the portal has failed to
 * load, because browsers don't retry a failed import before a reload.
 * If the server is reachable right away, it does nothing: the connection was not the cause, so reloading could loop
 * forever.
 */
export async function reloadWhenReachable(signal?: AbortSignal): Promise<void> {
  if (navigator.onLine && (await isReachable())) return;
  do await pause(PROBE_INTERVAL_MS);
  while (!signal?.aborted && !(await isReachable()));
  if (!signal?.aborted) location.reload();
}
