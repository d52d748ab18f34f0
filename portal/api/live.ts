/** Follows the stream of changes. One tab does so for all, because over HTTP/1.1 a browser has six connections to a host. */
import { changes } from "../../clients/typescript/src/index.ts";
import { queries } from "./hooks.ts";
import { electLeader } from "./leader.ts";
import { pause } from "./pause.ts";
import { accessToken } from "./session.ts";

/** A burst of changes is read once. */
const GATHER_MS = 300;
const AFTER_REFUSAL_MS = 5_000;
/** What the stream says nothing about. */
const STILL: readonly unknown[] = ["/buildings", "/avatar-links"];

/** Reads what is shown again whenever something has changed, until the signal ends it. */
export function followChanges(signal: AbortSignal): void {
  let isGathering = false;
  const changed = (): void => {
    if (isGathering) return;
    isGathering = true;
    setTimeout(() => {
      isGathering = false;
      void queries.invalidateQueries({
        predicate: ({ queryKey, state }) =>
          state.status === "error" || !STILL.includes(queryKey[0]),
        // A hidden tab reads when it is looked at again.
        refetchType: document.hidden ? "none" : "active",
      });
    }, GATHER_MS);
  };
  const tabs = new BroadcastChannel("residents.changes");
  tabs.onmessage = changed;
  signal.addEventListener("abort", () => tabs.close());
  // A tab that has just been opened reads everything anyway.
  let isFresh = !document.hidden;
  electLeader("residents.stream", signal, (term) => {
    term.addEventListener("abort", () => {
      isFresh = false;
    });
    void readStream(term, () => {
      if (term.aborted) return;
      tabs.postMessage("changed");
      if (!isFresh) changed();
      isFresh = false;
    });
  });
}

/** @param tell is also called when the stream opens, because changes before that were missed */
async function readStream(signal: AbortSignal, tell: () => void): Promise<void> {
  while (!signal.aborted) {
    try {
      const stream = await changes({ url: location.origin, token: accessToken, signal });
      tell();
      for await (const _ of stream) tell();
    } catch {
      // Reading again also notices a session that has ended.
      tell();
      await pause(AFTER_REFUSAL_MS);
    }
  }
}
