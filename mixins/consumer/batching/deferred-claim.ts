/**
 * An optimisation that saves one MongoDB command. Normally the inbox entry, which detects a duplicate event, is written
 * before the handler runs. A `pure` handler has no effect outside its transaction, so it can safely run for a
 * duplicate. Its inbox entry is therefore sent together with its writes, and a duplicate rolls back both.
 */

import { affectsAllOperations, isWriteConflict } from "../../base/util/errors/failure.ts";
import { addInboxEntries, isInboxDuplicate } from "../../idempotency/inbox.ts";
import {
  buildInboxEntry,
  commitDelivery,
  type InboxTransactionOptions,
  rejectClosedDeadLetters,
} from "../inbox-transaction.ts";
import { runHandlers } from "../run-handlers.ts";
import type { ConsumerContext, TransactionItem } from "../work-item.ts";

/**
 * Handles the events in a transaction that saves one MongoDB command: the inbox entries, which mark the events as
 * handled, are sent together with the handlers' writes instead of before them. This requires a first attempt, and
 * handlers with the option `pure` and without `onDeadLetter`.
 * @returns false if nothing was committed, and the caller must run the normal transaction
 */
export async function tryWithDeferredInboxWrite<W extends TransactionItem>(
  context: ConsumerContext,
  items: readonly W[],
  { attempt, abort }: InboxTransactionOptions<W>,
): Promise<boolean> {
  const mayDefer =
    !context.backbone.settings.plain &&
    items.some(({ handler }) => handler) &&
    items.every((item) => item.handler?.pure ?? !item.handler) &&
    items.every(({ handler }) => !handler?.onDeadLetter) &&
    items.every((item) => attempt(item) === 1);
  if (!mayDefer) return false;
  try {
    await commitDelivery(context, abort, async (run, now) => {
      addInboxEntries(
        context.db,
        run,
        items.map((item) => buildInboxEntry(context, item, 1, now)),
      );
      await rejectClosedDeadLetters(context, items);
      return runHandlers(context, items, { attempt: run.attempt, abort, now });
    });
    return true;
  } catch (error) {
    const wouldFailAgain =
      isInboxDuplicate(error, context.db) ||
      affectsAllOperations(error) ||
      isWriteConflict(error);
    // The error of a batch is always rethrown, because the consumer then retries its events one by one.
    if (wouldFailAgain || abort.signal.aborted || items.length > 1) throw error;
    // The handler may have failed only because it has already handled this event. Return false, so that the caller runs
    // the normal transaction, which checks for a duplicate before it calls the handler.
    return false;
  }
}
