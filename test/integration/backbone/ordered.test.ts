/** Tests that an ordered service on two nodes handles each aggregate's events in their order of arrival. */
import { describe, expect, it } from "@jest/globals";
import amqp from "amqplib";
import type { ServiceBroker } from "moleculer";
import { newId, UnavailableError } from "#backbone/basics";
import { HEADER } from "#backbone/operations";
import { createWorld } from "#harness/cluster";
import {
  buildHandlers,
  createConsumerService,
  defineConsumerContract,
  producerContract,
} from "#harness/probe-domain";
import { waitFor } from "#harness/waits";
import { setUp } from "../../support/fixtures/set-up.ts";

/** The number of aggregates is odd, so that two alternating nodes both get events of each. */
const AGGREGATES = ["a", "b", "c"];
const EVENTS = 60;

interface HandledOrder {
  _id: string;
  /** The events' numbers, in the order of their effects. */
  order: number[];
}

const nodes: ServiceBroker[] = [];
/** The list maps an event's number to the node that handled it last. */
const handledBy: number[] = [];

const { world, connection } = await setUp(async (defer) => {
  const world = await createWorld({ ORDERED_SERVICES: ["search"] });
  defer(() => world.dispose());
  let failureCount = 0;
  for (const node of [0, 1]) {
    const search = buildHandlers(async ({ payload: { n }, meta }, tx) => {
      handledBy[n] = node;
      // The delay gives another node time to overtake this event.
      if (n % 10 === 0) await new Promise((resolve) => setTimeout(resolve, 50));
      if (n === 15 && failureCount++ < 3) throw new UnavailableError("iam is away");
      await tx
        .collection<HandledOrder>("seen")
        .updateOne(
          { _id: meta.aggregateId ?? "" },
          { $push: { order: n } },
          { upsert: true },
        );
    });
    nodes.push(
      await world.startBroker({
        contracts: [producerContract, defineConsumerContract("search")],
        services: [createConsumerService("search", [search])],
      }),
    );
  }
  const connection = await amqp.connect(world.env.AMQP_URL);
  defer(() => connection.close());
  return { world, connection };
});

describe("ordered service on two nodes", () => {
  const seen = () =>
    world.client.db(`${world.env.DB_PREFIX}_search`).collection<HandledOrder>("seen");

  it("keeps each aggregate's event order during a brief outage and when the other node takes over", async () => {
    const channel = await connection.createConfirmChannel();
    const order = Array.from({ length: EVENTS }, (_, n) => n);
    for (const n of order)
      for (const aggregateId of AGGREGATES) {
        const event = {
          eventId: newId(),
          version: "v1",
          eventType: "ticket.created",
          timestamp: new Date().toISOString(),
          payload: { n },
        };
        channel.publish(
          "app.events",
          "ticket.created",
          Buffer.from(JSON.stringify(event)),
          { persistent: true, headers: { [HEADER.aggregateId]: aggregateId } },
        );
      }
    await waitFor(() => handledBy[30] !== undefined, { message: "half of them" });
    const first = handledBy[30] ?? 0;
    await nodes[first]?.stop();
    const docs = await waitFor(
      async () => {
        const found = await seen().find().sort({ _id: 1 }).toArray();
        return found.length === AGGREGATES.length &&
          found.every((doc) => doc.order.length === EVENTS)
          ? found
          : undefined;
      },
      { message: "all effects" },
    );
    expect(docs).toEqual(AGGREGATES.map((_id) => ({ _id, order })));
    expect(handledBy[EVENTS - 1]).toBe(1 - first);
  });
});
