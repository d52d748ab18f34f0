/**
 * An optimisation that saves one MongoDB command. A `pure` handler has no effect outside its transaction, so it may run for a
 * duplicate too. Its inbox entry is therefore sent together with its writes, and a duplicate is rolled back as a whole.
 */
import { claim, isAlreadyDone } from "../../idempotency/inbox.ts";
import { concernsAll, isWriteConflict } from "../../util/errors/failure.ts";
import {
  commitDelivery,
  type InboxTransactionOptions,
  inboxEntry,
  refuseClosedLetters,
} from "../inbox-transaction.ts";
import { runHandlers } from "../run-handlers.ts";
import type { Handled, WorkContext } from "../work-item.ts";

/** @returns false if nothing was committed, and the caller must run the ordinary transaction */
export async function tryDeferredClaim<W extends Handled>(
  context: WorkContext,
  works: readonly W[],
  { attempt, abort }: InboxTransactionOptions<W>,
): Promise<boolean> {
  const mayDefer =
    !context.backbone.settings.plain &&
    works.some(({ handler }) => handler) &&
    works.every((work) => work.handler?.pure ?? !work.handler) &&
    works.every(({ handler }) => !handler?.onDeadLetter) &&
    works.every((work) => attempt(work) === 1);
  if (!mayDefer) return false;
  try {
    await commitDelivery(context, abort, async (run, now) => {
      claim(
        context.db,
        run,
        works.map((work) => inboxEntry(context, work, 1, now)),
      );
      await refuseClosedLetters(context, works);
      return runHandlers(context, works, { attempt: run.attempt, abort, now });
    });
    return true;
  } catch (error) {
    const isCertain =
      isAlreadyDone(error, context.db) || concernsAll(error) || isWriteConflict(error);
    // After a batch has failed, its events are tried one by one anyway.
    if (isCertain || abort.signal.aborted || works.length > 1) throw error;
    // The handler may have failed only because the event is a duplicate. The ordinary transaction finds that out.
    return false;
  }
}
