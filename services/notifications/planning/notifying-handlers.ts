/** Handlers that only say who is to be notified. The notifications of several events are then written together. */
import type { BatchHandler, IncomingEvent, NewJob, Tx } from "#backbone";
import { buildRecord } from "#backbone/basics";
import type { EventName } from "#shared/contract";
import { type AddressedNotice, type Announcement, notifyAll } from "./notify.ts";

/** A rule returns the notices of an event, or the job that writes to somebody without an account. It may read through `tx`, but must not write. */
export type Rules<K extends EventName = EventName> = {
  readonly [E in K]: (
    event: IncomingEvent<E>,
    tx: Tx<"notifications">,
  ) => Promise<AddressedNotice[] | NewJob>;
};

/** One handler serves all rules, so that the payment, the booking and the invoice of a purchase share their writes. */
export function notifying<K extends EventName>(
  rules: Rules<K>,
): Record<K, BatchHandler<K, "notifications">> {
  const handler: BatchHandler<K, "notifications"> = {
    lingerMs: 100,
    async handleAll(arrivals) {
      const announcements: Announcement[] = [];
      for (const { event, tx } of arrivals) {
        const result = await rules[event.eventType](event, tx);
        if (Array.isArray(result)) announcements.push({ tx, event, notices: result });
        else await tx.schedule(result);
      }
      await notifyAll(announcements);
    },
  };
  return buildRecord(Object.keys(rules) as K[], () => handler);
}
