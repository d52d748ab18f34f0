/** Follows the stream of changes. */
import { changes } from "../../clients/typescript/src/index.ts";
import { queries } from "./hooks.ts";
import { pause } from "./pause.ts";
import { accessToken } from "./session.ts";

/** A burst of changes is read once. */
const GATHER_MS = 300;
const AFTER_REFUSAL_MS = 5_000;
/** What the stream says nothing about. */
const STILL: readonly unknown[] = ["/buildings"];

/** Reads what is shown again whenever something has changed, until the signal ends it. */
export async function followChanges(signal: AbortSignal): Promise<void> {
  let isGathering = false;
  const changed = (): void => {
    if (isGathering) return;
    isGathering = true;
    setTimeout(() => {
      isGathering = false;
      void queries.invalidateQueries({
        predicate: ({ queryKey }) => !STILL.includes(queryKey[0]),
      });
    }, GATHER_MS);
  };
  for (let isFirst = true; !signal.aborted; isFirst = false) {
    try {
      const stream = await changes({ url: location.origin, token: accessToken, signal });
      if (!isFirst) changed();
      for await (const _ of stream) changed();
    } catch {
      // Reading again also notices a session that has ended.
      if (!signal.aborted) changed();
      await pause(AFTER_REFUSAL_MS);
    }
  }
}
