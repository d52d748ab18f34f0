/**
 * The rule of idempotent consumers. The `eventId` enters the inbox in the same transaction as the handler's writes. A second
 * delivery fails on the inbox's unique key, so it has no effect, and `attempt-runner.ts` acknowledges it as a duplicate.
 */
import { refuseClosed } from "../dead-letters/closed.ts";
import { claim, type InboxEntry, inboxKey } from "../idempotency/inbox.ts";
import type { Run } from "../mongo/run.ts";
import { withTransaction } from "../mongo/with-transaction.ts";
import { bookkeeping } from "../util/errors/failure.ts";
import { crashPoint } from "../util/process/crash-point.ts";
import { runHandlers } from "./run-handlers.ts";
import { hasHandler } from "./skipped-events.ts";
import type { Handled, WorkContext } from "./work-item.ts";

/**
 * @param works one delivered event with its handler, or a batch of them
 * @throws any error of a handler or MongoDB, including the inbox's duplicate-key error if an event was already handled
 */
export const runInboxTransaction = <W extends Handled>(
  context: WorkContext,
  works: readonly W[],
  { attempt, abort }: InboxTransactionOptions<W>,
): Promise<void> =>
  commitDelivery(context, abort, async (run, now) => {
    // 1. Claim the event by inserting its eventId into the inbox. This fails if the event was handled before.
    const entries = works.map((work) => inboxEntry(context, work, attempt(work), now));
    claim(context.db, run, entries);
    await bookkeeping("The inbox's claim", run.attempt.send());
    await refuseClosedLetters(context, works);
    // 2. Run the handler. Its writes and its own events join this transaction.
    return runHandlers(context, works, { attempt: run.attempt, abort, now });
  });

/** 3. Commit both, or neither. Only then does the caller acknowledge the message. */
export async function commitDelivery(
  { backbone: { client, clock, settings } }: WorkContext,
  { signal }: AbortController,
  handle: (run: Run, now: Date) => Promise<(() => void)[]>,
): Promise<void> {
  const handleOnce = async (_: unknown, run: Run): Promise<(() => void)[]> => {
    const hooks = await handle(run, clock());
    await run.attempt.send();
    crashPoint("consumer.mid-handler");
    return hooks;
  };
  const options = { signal, isPlain: settings.plain, isStrict: settings.strict };
  const afterCommit = await withTransaction(client, handleOnce, options);
  crashPoint("consumer.before-ack");
  for (const hook of afterCommit) hook();
}

export interface InboxTransactionOptions<W extends Handled> {
  /** Returns the number of this attempt for an event, from 1. */
  attempt: (work: W) => number;
  abort: AbortController;
}

/** A late copy of an event must not run after its dead letter was discarded or compensated. @throws LetterClosed */
export function refuseClosedLetters(
  { backbone, db, service }: WorkContext,
  works: readonly Handled[],
): Promise<void> {
  const copies = works.flatMap(({ event, state, handler, delivery }) =>
    handler
      ? {
          eventId: event.eventId,
          episode: state.episode,
          isCompensated: handler.onDeadLetter !== undefined,
          content: delivery?.message.content,
        }
      : [],
  );
  return refuseClosed(db, service, copies, backbone.registry);
}

export function inboxEntry(
  context: WorkContext,
  { event, handler, state }: Handled,
  attempt: number,
  at: Date,
): InboxEntry {
  const consumer = context.service;
  return {
    _id: inboxKey(consumer, event.eventId),
    consumer,
    eventId: event.eventId,
    eventType: event.eventType,
    at,
    attempt,
    episode: state.episode,
    result: handler ? "handled" : "ignored",
    ...(!handler && {
      reason: hasHandler(context, { event, handler }) ? "condition" : "no handler",
    }),
  };
}
