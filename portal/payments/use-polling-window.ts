import { useEffect, useState } from "preact/hooks";

/** How long a page polls for a result from the payment provider, which normally arrives within seconds as a webhook. */
const POLLING_WINDOW_MS = 90_000;

/**
 * Returns true for 90 seconds, during which the caller should poll for a result from the payment provider. The time
 * restarts when `resetKey` changes.
 */
export function usePollingWindow(resetKey: unknown): boolean {
  const [shouldPoll, setShouldPoll] = useState(true);
  useEffect(() => {
    setShouldPoll(true);
    const timer = setTimeout(() => setShouldPoll(false), POLLING_WINDOW_MS);
    return () => clearTimeout(timer);
  }, [resetKey]);
  return shouldPoll;
}
