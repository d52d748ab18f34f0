/**
 * Events for which this node has no handler. If a running release of the service has one, the event waits for it.
 * Otherwise it is skipped: it gets an inbox entry that yields to any later delivery which finds a handler.
 */
import type { Db } from "mongodb";
import type { IncomingEvent } from "../amqp/envelope.ts";
import type { Backbone } from "../backbone.ts";
import type { Registry } from "../contracts/registry.ts";
import { UnavailableError } from "../errors/errors.ts";
import { bookkeeping } from "../errors/failure.ts";
import {
  INBOX,
  type InboxEntry,
  inboxKey,
  isAlreadyDone,
  SKIPPED,
} from "../idempotency/inbox.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { type EventHandler, type Handlers, matches } from "./handler.ts";

interface Consuming {
  readonly service: string;
  readonly backbone: Backbone;
  readonly db: Db;
}

interface Received {
  readonly event: IncomingEvent;
  /** Also undefined if the handler's `when` has not selected the event. */
  readonly handler: EventHandler | undefined;
  /** Time of arrival, in monotonic milliseconds. */
  readonly since?: number;
}

/** The patterns of the events that the handlers take. With contracts, a wildcard takes only the declared ones. */
export function listHandled(handlers: Handlers, registry: Registry): string[] {
  const declared = registry.events().map(({ type }) => type);
  const patterns = Object.entries(handlers).flatMap(([pattern, handler]) =>
    registry.event(pattern) || ("foreign" in handler && handler.foreign)
      ? pattern
      : declared.filter((type) => matches(pattern, type)),
  );
  return [...new Set(patterns)].sort();
}

const covers = (patterns: readonly string[] | undefined, eventType: string): boolean =>
  patterns?.some((pattern) =>
    /[*#]/.test(pattern) ? matches(pattern, eventType) : pattern === eventType,
  ) ?? false;

const findOwn = ({ backbone, service }: Consuming) =>
  backbone.services().find((one) => one.service === service);

export const hasHandler = (context: Consuming, one: Received): boolean =>
  one.handler !== undefined || covers(findOwn(context)?.handles, one.event.eventType);

/** By the record as it was last read. */
export const isForOtherRelease = (context: Consuming, eventType: string): boolean =>
  !covers(findOwn(context)?.handles, eventType) &&
  context.backbone.record.releases.some(
    ({ service, isRunning, handles }) =>
      service === context.service && isRunning && covers(handles, eventType),
  );

/**
 * Runs the transaction of some deliveries by the rules above.
 * @throws UnavailableError if one of them is for another release
 */
export async function withSkipping(
  context: Consuming,
  received: readonly Received[],
  transact: () => Promise<void>,
): Promise<void> {
  const { backbone, service: consumer, db } = context;
  const unhandled = received.filter((one) => !hasHandler(context, one));
  for (const one of unhandled) await leaveToOtherRelease(context, one);
  try {
    await transact();
  } catch (error) {
    const handled = received.filter((one) => !unhandled.includes(one));
    if (!isAlreadyDone(error, db) || !(await forgetSkipped(context, handled)))
      throw error;
    await transact();
  }
  if (unhandled.length > 0)
    backbone.metrics.increment("consumer.skipped.total", { consumer }, unhandled.length);
}

async function leaveToOtherRelease(context: Consuming, one: Received): Promise<void> {
  const { backbone, service } = context;
  const { record } = backbone;
  // A release is recorded before it binds, so a read after the arrival shows who has asked for this event. What our own
  // wildcards bring is too frequent for a read; the relay recovers what is skipped before the next heartbeat.
  if (!covers(findOwn(context)?.consumes, one.event.eventType))
    await bookkeeping("Reading the record", record.refresh(one.since));
  if (isForOtherRelease(context, one.event.eventType))
    throw new UnavailableError(
      `Only another release of ${service} handles ${one.event.eventType}.`,
    );
}

/** Needs no transaction: the messages are not acked yet, so they return if the process dies. @returns whether there were any */
async function forgetSkipped(
  { db, service }: Consuming,
  handled: readonly Received[],
): Promise<boolean> {
  const keys = handled.map(({ event }) => inboxKey(service, event.eventId));
  const deleting = ownCollection<InboxEntry>(db, INBOX).deleteMany({
    _id: { $in: keys },
    ...SKIPPED,
  });
  return (await bookkeeping("Reopening skipped events", deleting)).deletedCount > 0;
}
