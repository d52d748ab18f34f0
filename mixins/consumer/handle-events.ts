/**
 * Makes one attempt to handle an event, or a batch of events, in a transaction that also marks them as handled in the
 * inbox.
 */
import { RolledBack } from "../base/mongo/guard-session.ts";
import { tryWithDeferredInboxWrite } from "./batching/deferred-claim.ts";
import { runInboxTransaction } from "./inbox-transaction.ts";
import { runWithSkipRules } from "./skipped-events.ts";
import type { ConsumerContext, TransactionItem } from "./work-item.ts";

const withNoopHandler = <W extends TransactionItem>(item: W): W => ({
  ...item,
  handler: { ...item.handler, handle: async () => {} },
});

/**
 * Runs the events' handlers in one transaction.
 * @throws any error of a handler or of MongoDB, including a duplicate key error if an event was already handled
 */
export async function handleEvents<W extends TransactionItem>(
  context: ConsumerContext,
  items: readonly W[],
  attempt: (item: W) => number,
): Promise<void> {
  const abort = new AbortController();
  const options = { attempt, abort };
  const handle = async (): Promise<void> => {
    try {
      if (!(await tryWithDeferredInboxWrite(context, items, options)))
        await runInboxTransaction(context, items, options);
    } catch (error) {
      if (!(error instanceof RolledBack) || items.length > 1) throw error;
      // The handler has rolled back its transaction on purpose. The event counts as handled without an effect, so only
      // its inbox entry is stored.
      await runInboxTransaction(context, items.map(withNoopHandler), options);
    }
  };
  context.running?.add(abort);
  try {
    await runWithSkipRules(context, items, handle);
  } finally {
    context.running?.delete(abort);
  }
}
