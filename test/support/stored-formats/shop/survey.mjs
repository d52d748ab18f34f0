// Adds a service that sends a survey an hour after each order, so that a recording contains waiting timers.
import { consumerMixin, jobsMixin } from "@residents/backbone";

const ask = {
  kind: "ask",
  run:
    async ({ data }) =>
    (tx) =>
      tx.collection("surveys").insertOne(data),
  retryAfter: () => 60_000,
  giveUp: () => async () => {},
};

export const survey = {
  name: "survey",
  mixins: [consumerMixin(), jobsMixin({ kinds: [ask] })],
  consumes: {
    "order.placed": ({ eventId, timestamp, payload }, tx) =>
      tx.schedule({
        kind: "ask",
        key: eventId,
        data: payload,
        dueAt: new Date(new Date(timestamp).getTime() + 3_600_000),
      }),
  },
};
