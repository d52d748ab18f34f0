import {
  defineContract,
  type EventsOf,
  event,
  Type,
} from "@residents/backbone/contracts";

export const orders = defineContract({
  service: "orders",
  events: { "order.placed": event({ orderId: Type.String(), sku: Type.String() }) },
  consumes: [],
});

// This tells the compiler which events exist, and which fields they have.
declare module "@residents/backbone/contracts" {
  interface EventTypes extends EventsOf<typeof orders> {}
}
