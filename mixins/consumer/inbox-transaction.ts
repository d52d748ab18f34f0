/** The transaction that handles one or several deliveries. */

import { refuseClosed } from "../dead-letters/closed.ts";
import {
  claim,
  INBOX,
  type InboxEntry,
  inboxKey,
  isAlreadyDone,
} from "../idempotency/inbox.ts";
import { RolledBack } from "../mongo/guard-ending.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { withTransaction } from "../mongo/with-transaction.ts";
import { bookkeeping, concernsAll, isWriteConflict } from "../util/errors/failure.ts";
import { crashPoint } from "../util/process/crash-point.ts";
import { newId } from "../util/values/ids.ts";
import { runHandlers } from "./run-handlers.ts";
import { hasHandler, withSkipping } from "./skipped-events.ts";
import type { Handled, WorkContext } from "./work-item.ts";

/**
 * Writes the inbox entries, runs the handlers and stores their events in one transaction.
 * @throws any error of a handler or MongoDB, including the inbox's duplicate-key error if an event was already handled
 */
export async function runInboxTransaction<W extends Handled>(
  context: WorkContext,
  works: readonly W[],
  attempt: (work: W) => number,
): Promise<void> {
  const abort = new AbortController();
  context.running?.add(abort);
  try {
    await withSkipping(context, works, () =>
      claimAndHandle(context, works, attempt, abort).catch((error: unknown) => {
        // A handler that aborts its transaction has handled the event, without an effect.
        if (!(error instanceof RolledBack) || works.length > 1) throw error;
        return transact(context, works, attempt, "only", abort);
      }),
    );
  } finally {
    context.running?.delete(abort);
  }
}

/** Commits what every delivery needs, an inbox entry, and leaves nothing behind. */
export function probeInbox({ backbone, service, db }: WorkContext): Promise<void> {
  const eventId = newId();
  const _id = inboxKey(service, eventId);
  const about = {
    _id,
    consumer: service,
    eventId,
    eventType: "probe",
    at: backbone.clock(),
  };
  return withTransaction(backbone.client, async (_, run) => {
    claim(db, run, [{ ...about, attempt: 1, episode: 1, result: "ignored" }]);
    run.add(ownCollection(db, INBOX), { name: "deleteOne", filter: { _id } });
  });
}

async function claimAndHandle<W extends Handled>(
  context: WorkContext,
  works: readonly W[],
  attempt: (work: W) => number,
  abort: AbortController,
): Promise<void> {
  const mayClaimLast =
    !context.backbone.settings.plain &&
    works.some(({ handler }) => handler) &&
    works.every((work) => work.handler?.pure ?? !work.handler) &&
    works.every(({ handler }) => !handler?.onDeadLetter) &&
    works.every((work) => attempt(work) === 1);
  if (mayClaimLast) {
    try {
      return await transact(context, works, attempt, "last", abort);
    } catch (error) {
      const isCertain =
        isAlreadyDone(error, context.db) || concernsAll(error) || isWriteConflict(error);
      // Several events are tried one by one anyway.
      if (isCertain || abort.signal.aborted || works.length > 1) throw error;
      // The handler may have failed only because the event is a duplicate, which a claim before it finds out.
    }
  }
  await transact(context, works, attempt, "first", abort);
}

async function transact<W extends Handled>(
  context: WorkContext,
  works: readonly W[],
  attempt: (work: W) => number,
  claims: "first" | "last" | "only",
  abort: AbortController,
): Promise<void> {
  const { backbone, db, service } = context;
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
  const committed = await withTransaction(
    backbone.client,
    async (_, run) => {
      const now = backbone.clock();
      const entries = works.map((work) => inboxEntry(context, work, attempt(work), now));
      claim(db, run, entries);
      if (claims !== "last") await bookkeeping("The inbox's claim", run.attempt.send());
      await refuseClosed(db, service, copies, backbone.registry);
      const handled =
        claims === "only"
          ? works.map((work) => ({ ...work, handler: undefined }))
          : works;
      const hooks = await runHandlers(context, handled, {
        attempt: run.attempt,
        abort,
        now,
      });
      await run.attempt.send();
      crashPoint("consumer.mid-handler");
      return hooks;
    },
    {
      signal: abort.signal,
      isPlain: backbone.settings.plain,
      isStrict: backbone.settings.strict,
    },
  );
  crashPoint("consumer.before-ack");
  for (const hook of committed) hook();
}

function inboxEntry(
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
