/**
 * Decides about events for which this node has no handler, or only a wildcard. If a running release of the service has a more
 * specific handler, the event waits for that release. If there is no handler at all, the event is skipped. It gets an inbox
 * entry, but a later delivery that finds a handler deletes that entry and is handled.
 */
import type { IncomingEvent } from "../amqp/envelope.ts";
import type { Subscriber } from "../amqp/topology.ts";
import type { Registry } from "../contracts/registry.ts";
import {
  INBOX,
  type InboxEntry,
  inboxKey,
  isAlreadyDone,
  SKIPPED,
} from "../idempotency/inbox.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { UnavailableError } from "../util/errors/errors.ts";
import { bookkeeping } from "../util/errors/failure.ts";
import {
  type EventHandler,
  type Handlers,
  matches,
  matchesAny,
  rankBestMatch,
} from "./handler.ts";
import type { WorkContext } from "./work-item.ts";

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

const findOwn = ({ backbone, service }: WorkContext) =>
  backbone.services().find((one) => one.service === service);

export const hasHandler = (context: WorkContext, one: Received): boolean =>
  one.handler !== undefined || matchesAny(findOwn(context)?.handles, one.event.eventType);

/** Whether a running release has a more specific handler than this node, by the record as it was last read. */
export function isForOtherRelease(context: WorkContext, eventType: string): boolean {
  const own = findOwn(context);
  const rank = ({
    handles,
    handlerKeys = handles ?? [],
  }: Partial<Subscriber> = {}): number =>
    matchesAny(handles, eventType) ? rankBestMatch(handlerKeys, eventType) : -1;
  return context.backbone.record.releases.some(
    (other) =>
      other.service === context.service && other.isRunning && rank(other) > rank(own),
  );
}

/**
 * Runs the transaction of some deliveries by the rules above.
 * @throws UnavailableError if one of them is for another release
 */
export async function withSkipping(
  context: WorkContext,
  received: readonly Received[],
  transact: () => Promise<void>,
): Promise<void> {
  const { backbone, service: consumer, db } = context;
  const unhandled = received.filter((one) => !hasHandler(context, one));
  const lastByType = new Map(received.map((one) => [one.event.eventType, one]));
  for (const one of lastByType.values()) await leaveToOtherRelease(context, one);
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

async function leaveToOtherRelease(context: WorkContext, one: Received): Promise<void> {
  const { backbone, service } = context;
  const { record, settings } = backbone;
  const { eventType } = one.event;
  const own = findOwn(context);
  if (own?.handlerKeys?.includes(eventType)) return;
  // A release enters the record before it binds its events, so a read after the event's arrival shows which release wants it.
  // Events that match this node's own wildcards are too frequent for one read each, so they use the cached record.
  await bookkeeping(
    "Reading the record",
    matchesAny(own?.consumes, eventType)
      ? record.refreshIfStale()
      : record.refresh(one.since),
  );
  if (!isForOtherRelease(context, eventType)) return;
  const remedy = settings.ordered.includes(service)
    ? ` ${service} is ordered, so only this node consumes. Remedy: finish the rollout; versions that stay side by side need the same handlers, or names of their own.`
    : "";
  throw new UnavailableError(
    `Only another release of ${service} handles ${eventType}.${remedy}`,
  );
}

/** Needs no transaction: the messages are not acked yet, so they return if the process dies. @returns whether there were any */
async function forgetSkipped(
  { db, service }: WorkContext,
  handled: readonly Received[],
): Promise<boolean> {
  const keys = handled.map(({ event }) => inboxKey(service, event.eventId));
  const deleting = ownCollection<InboxEntry>(db, INBOX).deleteMany({
    _id: { $in: keys },
    ...SKIPPED,
  });
  return (await bookkeeping("Reopening skipped events", deleting)).deletedCount > 0;
}
