/**
 * Turns rules, which only return the notices for an event, into handlers that write the notifications of several events
 * together.
 */
import type { BatchHandler, IncomingEvent, NewJob, Tx } from "#backbone";
import { buildRecord } from "#backbone/basics";
import type { EventName } from "#shared/contract";
import { type AddressedNotice, type EventNotices, notifyAll } from "./notify.ts";

/**
 * One rule per event type. A rule returns the event's notices, or a job that sends an e-mail to somebody without an
 * account. A rule may read through `tx`, but must not write.
 */
export type NoticeRules<K extends EventName = EventName> = {
  readonly [E in K]: (
    event: IncomingEvent<E>,
    tx: Tx<"notifications">,
  ) => Promise<AddressedNotice[] | NewJob>;
};

/**
 * Returns one shared batch handler for all the rules' event types. The payment, booking and invoice events of one
 * purchase can then be written together.
 */
export function createBatchHandlers<K extends EventName>(
  rules: NoticeRules<K>,
): Record<K, BatchHandler<K, "notifications">> {
  const handler: BatchHandler<K, "notifications"> = {
    lingerMs: 100,
    async handleAll(batchItems) {
      const eventNotices: EventNotices[] = [];
      for (const { event, tx } of batchItems) {
        const result = await rules[event.eventType](event, tx);
        if (Array.isArray(result)) eventNotices.push({ tx, event, notices: result });
        else await tx.schedule(result);
      }
      await notifyAll(eventNotices);
    },
  };
  return buildRecord(Object.keys(rules) as K[], () => handler);
}
