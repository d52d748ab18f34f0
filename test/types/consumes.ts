/** Checks that every form of a `consumes` entry compiles, and that an application can call an entry's `handle`. */
import type { Consumes } from "../../mixins/index.ts";

const consumes: Consumes<{ name: string }> = {
  "a.*": (event) => event.eventId,
  "b.*": { handle: (event, tx) => [event.eventId, tx.now], batch: false },
  "c.*": { handleAll: ([{ event }]) => event.eventId, lingerMs: 10 },
  "d.*": {
    handle: (event) => event.eventId,
    handleAll: (deliveries) => deliveries.length,
  },
  "g.*": { handle: undefined, handleAll: (deliveries) => deliveries.length },
  // @ts-expect-error: an event has no such field
  "h.*": { handle: (event) => event.nothing },
  // @ts-expect-error: it is no function
  "i.*": { handle: 5 },
  // @ts-expect-error: it has no handler
  "e.*": { batch: false },
  // @ts-expect-error: it is no option
  "f.*": { handleAll() {}, linger: 10 },
};

export const wrappedConsumes: Consumes<{ name: string }> = {
  "b.*"(event, tx, tools) {
    const entry = consumes["b.*"];
    if (!entry) return;
    const handle = typeof entry === "function" ? entry : entry.handle;
    return handle.call(this, event, tx, tools);
  },
};
