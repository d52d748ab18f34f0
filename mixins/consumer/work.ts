/** A delivery in the consumer, and the transaction that handles one or several of them. */
import type { Db } from "mongodb";
import type { DeliveryState } from "../amqp/delivery.ts";
import type { EventMeta, IncomingEvent } from "../amqp/envelope.ts";
import type { Delivery } from "../amqp/subscription.ts";
import type { Backbone } from "../backbone.ts";
import type { EventName } from "../contracts/contract.ts";
import { goneIn } from "../contracts/personal.ts";
import type { Tools } from "../contracts/tools.ts";
import {
  claim,
  INBOX,
  type InboxEntry,
  inboxKey,
  isAlreadyDone,
} from "../idempotency/inbox.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { withTransaction } from "../mongo/transaction.ts";
import { openTx, type Tx } from "../outbox/transaction.ts";
import { continueRequest, continueTrace, pickContext } from "../telemetry/propagation.ts";
import { type Span, withSpan } from "../telemetry/span.ts";
import { bookkeeping, concernsAll, isWriteConflict } from "../util/errors/failure.ts";
import { crashPoint } from "../util/process/crash-point.ts";
import { newId } from "../util/values/ids.ts";
import type { Candidate } from "./buffer.ts";
import { erasePerson } from "./erase-person.ts";
import type { Arrival, EventHandler, HandlerTools } from "./handler.ts";
import { hasHandler, withSkipping } from "./skipped.ts";
import { withTimeLimit } from "./time-limit.ts";

/** A decoded delivery with its handler. */
export interface Work extends Candidate {
  readonly delivery: Delivery;
  readonly event: IncomingEvent;
  /** undefined: a binding matched, but the service has no handler for this event. */
  readonly handler: EventHandler | undefined;
  readonly state: DeliveryState;
  /** Time of arrival, in monotonic milliseconds. */
  readonly since: number;
  /** That of the current attempt, if the backbone has a tracer. */
  readonly span?: Span;
}

/** What its transaction needs of it. */
type Handled = Pick<Work, "event" | "handler" | "span"> & {
  readonly state: Pick<DeliveryState, "episode">;
};

export interface WorkContext {
  readonly service: string;
  readonly backbone: Backbone;
  readonly db: Db;
  readonly tools: Tools<string>;
  /** The transactions that are running, so that a stop can abort them. */
  readonly running?: Set<AbortController>;
}

/**
 * Writes the inbox entries, runs the handlers and stores their events in one transaction.
 * @throws any error of a handler or MongoDB, including the inbox's duplicate-key error if an event was already handled
 */
export async function runTransaction<W extends Handled>(
  context: WorkContext,
  works: readonly W[],
  attempt: (work: W) => number,
): Promise<void> {
  const abort = new AbortController();
  context.running?.add(abort);
  try {
    await withSkipping(context, works, () =>
      claimAndHandle(context, works, attempt, abort),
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
  return withTransaction(backbone.client, async (_, collected) => {
    claim(db, collected, [{ ...about, attempt: 1, episode: 1, result: "ignored" }]);
    collected.add(ownCollection(db, INBOX), { name: "deleteOne", filter: { _id } });
  });
}

async function claimAndHandle<W extends Handled>(
  context: WorkContext,
  works: readonly W[],
  attempt: (work: W) => number,
  abort: AbortController,
): Promise<void> {
  const mayClaimLast =
    works.some(({ handler }) => handler) &&
    works.every((work) => work.handler?.pure ?? !work.handler) &&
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
  claims: "first" | "last",
  abort: AbortController,
): Promise<void> {
  const { backbone, service, db } = context;
  const { signal } = abort;
  const tools = { ...context.tools, signal };
  const { registry } = backbone;
  const goneOf = ({ event }: Handled) =>
    goneIn(registry.event(event.eventType)?.def, event.payload);
  const effective = works.filter((work) => work.handler ?? goneOf(work));
  const committed = await withTransaction(
    backbone.client,
    async (session, collected) => {
      const hooks: (() => void)[] = [];
      const now = backbone.clock();
      const entries = works.map((work) => inboxEntry(context, work, attempt(work), now));
      claim(db, collected, entries);
      if (claims === "first") await bookkeeping("The inbox's claim", collected.send());
      for (const group of groupsOf(effective)) {
        // A handler that has passed its time limit may still return.
        signal.throwIfAborted();
        const { handler } = group[0];
        const gone = group.flatMap((work) => goneOf(work) ?? []);
        const arrivals = group.map(({ event }) => {
          const options = {
            ...backbone.transactionOptions(service, causeOf(event, context)),
            now,
          };
          const { tx, committed } = openTx(options, session, collected, works.length > 1);
          hooks.push(committed);
          return { event, tx };
        }) as [Arrival<EventName, string>, ...Arrival<EventName, string>[]];
        const [{ tx }] = arrivals;
        if (handler)
          await withTimeLimit(handler, works.length > 1, abort, () =>
            arrivals.length > 1
              ? handler.handleAll?.(arrivals, tools)
              : handleInRequest(context, group[0], tx, tools),
          );
        for (const personId of gone) await erasePerson(tx, registry, personId);
      }
      await collected.end();
      await collected.send();
      crashPoint("consumer.mid-handler");
      return hooks;
    },
    { signal },
  );
  crashPoint("consumer.before-ack");
  for (const hook of committed) hook();
}

/** The events of a batch come from different requests. */
function handleInRequest(
  { backbone: { settings } }: WorkContext,
  { event, handler, span }: Handled,
  tx: Tx,
  tools: HandlerTools,
): Promise<void> | undefined {
  const call = continueRequest(tools.call, event.meta, settings.metaKeys);
  const handle = () =>
    continueTrace(settings.openTelemetry, event.meta, () =>
      handler?.handle(event, tx, { ...tools, call }),
    );
  return span ? withSpan(span, handle) : handle();
}

/** Groups consecutive events that their handler takes in one call. All others stay separate. */
export function groupsOf<
  W extends { handler: Pick<EventHandler, "handleAll"> | undefined },
>(works: readonly W[]): [W, ...W[]][] {
  const groups: [W, ...W[]][] = [];
  for (const work of works) {
    const last = groups.at(-1);
    const handleAll = work.handler?.handleAll;
    if (last && handleAll && last[0].handler?.handleAll === handleAll) last.push(work);
    else groups.push([work]);
  }
  return groups;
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

/** Metadata for events that a handler publishes: they were caused by the event it handles. */
function causeOf(
  { eventId, meta }: IncomingEvent,
  { service, backbone }: WorkContext,
): EventMeta {
  const { correlationId, traceparent, parentSpan } = meta;
  const context = pickContext(meta.context, backbone.settings.metaKeys);
  return {
    causationId: eventId,
    actorId: `system:${service}`,
    ...(correlationId && { correlationId }),
    ...(traceparent && { traceparent }),
    ...(parentSpan && { parentSpan }),
    ...(context && { context }),
  };
}
