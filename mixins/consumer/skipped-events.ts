/**
 * Decides what happens to an event for which this node has no handler, or only a wildcard handler. During a rolling
 * deployment, another running release of the service may have a more specific handler. The event then waits for that
 * release.
 *
 * If no release has a handler, the event is recorded as skipped in the inbox. A later delivery that finds a handler
 * deletes that entry, and handles the event.
 */
import type { IncomingEvent } from "../base/amqp/envelope.ts";
import type { Subscriber } from "../base/amqp/topology.ts";
import type { Registry } from "../base/contracts/registry.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { UnavailableError } from "../base/util/errors/errors.ts";
import { bookkeeping } from "../base/util/errors/failure.ts";
import {
  INBOX,
  type InboxEntry,
  inboxKey,
  isInboxDuplicate,
  SKIPPED_FILTER,
} from "../idempotency/inbox.ts";
import {
  type EventHandler,
  type Handlers,
  matches,
  matchesAny,
  rankBestMatch,
} from "./handler.ts";
import type { ConsumerContext } from "./work-item.ts";

interface ReceivedEvent {
  readonly event: IncomingEvent;
  /** The event's handler. It is undefined if there is none, or if the handler's `when` filter has rejected the event. */
  readonly handler: EventHandler | undefined;
  /** When the message arrived at this node, by `performance.now()`. */
  readonly receivedAt?: number;
}

/**
 * Returns the event types and patterns that the handlers accept. If contracts declare the event types, a pattern such
 * as `order.*` is replaced by the declared types that it matches, unless its handler has the option `foreign`.
 */
export function listHandledPatterns(handlers: Handlers, registry: Registry): string[] {
  const declaredTypes = registry.events().map(({ type }) => type);
  const patterns = Object.entries(handlers).flatMap(([pattern, handler]) =>
    registry.event(pattern) || ("foreign" in handler && handler.foreign)
      ? pattern
      : declaredTypes.filter((type) => matches(pattern, type)),
  );
  return [...new Set(patterns)].sort();
}

const findLocalSubscriber = ({ backbone, service }: ConsumerContext) =>
  backbone.services().find((subscriber) => subscriber.service === service);

export const hasHandler = (context: ConsumerContext, item: ReceivedEvent): boolean =>
  item.handler !== undefined ||
  matchesAny(findLocalSubscriber(context)?.handles, item.event.eventType);

/**
 * Returns whether another running version (release) of this service has a more specific handler for the event type, as
 * during a rolling deployment. For example, it handles `order.paid`, while this node handles only `order.*`. The list
 * of releases comes from a cache.
 */
export function isForOtherRelease(context: ConsumerContext, eventType: string): boolean {
  const localSubscriber = findLocalSubscriber(context);
  const rank = ({
    handles,
    handlerKeys = handles ?? [],
  }: Partial<Subscriber> = {}): number =>
    matchesAny(handles, eventType) ? rankBestMatch(handlerKeys, eventType) : -1;
  return context.backbone.record.releases.some(
    (release) =>
      release.service === context.service &&
      release.isRunning &&
      rank(release) > rank(localSubscriber),
  );
}

/**
 * Calls `runTransaction` for these events, unless another running version (release) of the service should handle one of
 * them. An event may already be recorded as skipped, because it had no handler at an earlier delivery. If it has one
 * now, that record is deleted and the transaction runs again.
 * @throws UnavailableError if another running release has a more specific handler, so that the event waits for that
 * release
 */
export async function runWithSkipRules(
  context: ConsumerContext,
  items: readonly ReceivedEvent[],
  runTransaction: () => Promise<void>,
): Promise<void> {
  const { backbone, service: consumer, db } = context;
  const unhandledItems = items.filter((item) => !hasHandler(context, item));
  const lastByType = new Map(items.map((item) => [item.event.eventType, item]));
  for (const item of lastByType.values()) await throwIfForOtherRelease(context, item);
  try {
    await runTransaction();
  } catch (error) {
    const handledItems = items.filter((item) => !unhandledItems.includes(item));
    if (
      !isInboxDuplicate(error, db) ||
      !(await deleteSkippedEntries(context, handledItems))
    )
      throw error;
    await runTransaction();
  }
  if (unhandledItems.length > 0)
    backbone.metrics.increment(
      "consumer.skipped.total",
      { consumer },
      unhandledItems.length,
    );
}

async function throwIfForOtherRelease(
  context: ConsumerContext,
  item: ReceivedEvent,
): Promise<void> {
  const { backbone, service } = context;
  const { record, settings } = backbone;
  const { eventType } = item.event;
  const localSubscriber = findLocalSubscriber(context);
  if (localSubscriber?.handlerKeys?.includes(eventType)) return;
  // Find out whether another version (release) of the service has subscribed to this event. A release registers in
  // MongoDB before it binds the queue, so a list that was read after the event's arrival includes it. If this node has
  // subscribed to the event itself, the cached list is used, because such events are too frequent for one read each.
  await bookkeeping(
    "Reading the record",
    matchesAny(localSubscriber?.consumes, eventType)
      ? record.refreshIfStale()
      : record.refresh(item.receivedAt),
  );
  if (!isForOtherRelease(context, eventType)) return;
  const remedy = settings.ordered.includes(service)
    ? ` ${service} is ordered, so only this node consumes. Remedy: finish the rollout; versions that stay side by side need the same handlers, or names of their own.`
    : "";
  throw new UnavailableError(
    `Only another release of ${service} handles ${eventType}.${remedy}`,
  );
}

/**
 * Deletes the records that mark these events as skipped for lack of a handler, so that they don't count as duplicates
 * and can be handled now. This needs no transaction, because RabbitMQ redelivers the unacknowledged messages if the
 * process crashes.
 * @returns whether any record was deleted
 */
async function deleteSkippedEntries(
  { db, service }: ConsumerContext,
  handledItems: readonly ReceivedEvent[],
): Promise<boolean> {
  const keys = handledItems.map(({ event }) => inboxKey(service, event.eventId));
  const deletion = libraryCollection<InboxEntry>(db, INBOX).deleteMany({
    _id: { $in: keys },
    ...SKIPPED_FILTER,
  });
  return (await bookkeeping("Reopening skipped events", deletion)).deletedCount > 0;
}
