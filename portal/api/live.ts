/**
 * Listens to the server's live stream of changes. Only one tab connects, and it notifies the other tabs, because over
 * HTTP/1.1 a browser opens at most six connections to a host.
 */
import { changes } from "../../clients/typescript/src/index.ts";
import { queryClient } from "./hooks.ts";
import { invalidate } from "./invalidate.ts";
import { electLeader } from "./leader.ts";
import { pause } from "./pause.ts";
import { checkRelease } from "./release.ts";
import { getAccessToken } from "./session.ts";

/** Changes that arrive within this time cause only one refetch. */
const BATCH_WINDOW_MS = 300;
const RECONNECT_DELAY_MS = 5_000;
/**
 * API paths that a change in the live stream refetches only if their last request failed. The stream reports no changes
 * of buildings or avatars.
 */
const UNSTREAMED_PATHS: readonly unknown[] = ["/buildings", "/avatar-links"];

/** Refetches the displayed data whenever the server reports a change, until `signal` is aborted. */
export function followChanges(signal: AbortSignal): void {
  let isScheduled = false;
  const scheduleRefetch = (): void => {
    if (isScheduled) return;
    isScheduled = true;
    setTimeout(() => {
      isScheduled = false;
      void invalidate(queryClient, {
        predicate: ({ queryKey, state }) =>
          state.status === "error" || !UNSTREAMED_PATHS.includes(queryKey[0]),
        // A hidden tab only marks its data as stale, and refetches when it becomes visible again.
        refetchType: document.hidden ? "none" : "active",
      });
    }, BATCH_WINDOW_MS);
  };
  const tabChannel = new BroadcastChannel("residents.changes");
  tabChannel.onmessage = ({ data }) => {
    if (data === "reconnected") void checkRelease();
    scheduleRefetch();
  };
  signal.addEventListener("abort", () => tabChannel.close());
  // A tab that was just opened is loading all its data anyway, so it skips the refetch when the stream first connects.
  let isJustOpened = !document.hidden;
  electLeader("residents.stream", signal, (term) => {
    term.addEventListener("abort", () => {
      isJustOpened = false;
    });
    void readStream(term, (isReconnected) => {
      if (term.aborted) return;
      // An upgrade restarts the server, and so always breaks the stream.
      if (isReconnected) void checkRelease();
      tabChannel.postMessage(isReconnected ? "reconnected" : "changed");
      if (!isJustOpened) scheduleRefetch();
      isJustOpened = false;
    });
  });
}

/**
 * Reads the stream of changes, and reconnects after a failure, until `signal` is aborted.
 * @param onChange called for each change, and also on connecting, because earlier changes may have been missed
 */
async function readStream(
  signal: AbortSignal,
  onChange: (isReconnected?: boolean) => void,
): Promise<void> {
  for (let isFirst = true; !signal.aborted; isFirst = false) {
    try {
      const stream = await changes({
        url: location.origin,
        token: getAccessToken,
        signal,
      });
      onChange(!isFirst);
      for await (const _ of stream) onChange();
    } catch {
      // Trigger a refetch, which also detects whether the stream failed because the session has ended.
      onChange();
      await pause(RECONNECT_DELAY_MS);
    }
  }
}
