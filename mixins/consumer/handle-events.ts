/** One attempt to handle an event, or a batch of events: the inbox transaction, and the cases around it. */
import { RolledBack } from "../mongo/guard-ending.ts";
import { tryDeferredClaim } from "./batching/deferred-claim.ts";
import { runInboxTransaction } from "./inbox-transaction.ts";
import { withSkipping } from "./skipped-events.ts";
import type { Handled, WorkContext } from "./work-item.ts";

const withIdleHandler = <W extends Handled>(work: W): W => ({
  ...work,
  handler: { ...work.handler, handle: async () => {} },
});

/** @throws what `runInboxTransaction` throws */
export async function handleEvents<W extends Handled>(
  context: WorkContext,
  works: readonly W[],
  attempt: (work: W) => number,
): Promise<void> {
  const abort = new AbortController();
  const options = { attempt, abort };
  const handle = async (): Promise<void> => {
    try {
      if (!(await tryDeferredClaim(context, works, options)))
        await runInboxTransaction(context, works, options);
    } catch (error) {
      if (!(error instanceof RolledBack) || works.length > 1) throw error;
      // A handler that aborts its transaction has handled the event without an effect, so only the inbox entry is stored.
      await runInboxTransaction(context, works.map(withIdleHandler), options);
    }
  };
  context.running?.add(abort);
  try {
    await withSkipping(context, works, handle);
  } finally {
    context.running?.delete(abort);
  }
}
