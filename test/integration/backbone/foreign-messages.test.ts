/** Tests messages from other applications: unknown event types, and headers that can't be copied to a dead letter. */
import { describe, expect, it } from "@jest/globals";
import amqp, { type Options } from "amqplib";
import { newId } from "#backbone/basics";
import { createWorld } from "#harness/cluster";
import {
  buildHandlers,
  createConsumerService,
  defineConsumerContract,
  producerContract,
} from "#harness/probe-domain";
import { waitFor } from "#harness/waits";
import type { ConsumingService } from "../../../mixins/consumer.mixin.ts";
import analyticsService from "../../../services/analytics/analytics.service.ts";
import { analytics } from "../../../services/analytics/contract.ts";
import { envelope } from "../../support/fixtures/consumer.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const WILDCARD = "*.created";
const handledIds: string[] = [];

const { world, broker, channel } = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const note = buildHandlers(async ({ eventId }) => void handledIds.push(eventId), {
    pattern: WILDCARD,
  });
  const broker = await world.startBroker({
    contracts: [
      producerContract,
      analytics,
      defineConsumerContract("search", [WILDCARD]),
    ],
    services: [analyticsService, createConsumerService("search", [note], [WILDCARD])],
  });
  const connection = await amqp.connect(world.env.AMQP_URL);
  defer(() => connection.close());
  return { world, broker, channel: await connection.createChannel() };
});

const waitForDocument = (service: string, name: string, filter: object) =>
  waitFor(
    () =>
      world.client
        .db(`${world.env.DB_PREFIX}_${service}`)
        .collection(name)
        .findOne(filter),
    {
      message: `an entry in ${name} of ${service}`,
    },
  );
const publish = (event: { eventType: string }, options: Options.Publish = {}) =>
  channel.publish(
    "app.events",
    event.eventType,
    Buffer.from(JSON.stringify(event)),
    options,
  );

describe("unknown event types that match a wildcard subscription", () => {
  it("the consumer skips and counts another application's event, and the event log stores it", async () => {
    const userId = newId();
    const parcel = envelope(1, { eventType: "parcel.created" }, { userId });
    const { eventId } = parcel;
    publish(parcel, { appId: "parcels" });
    expect(await waitForDocument("search", "inbox", { eventId })).toMatchObject({
      result: "ignored",
    });
    expect(await waitForDocument("analytics", "events", { _id: eventId })).toMatchObject({
      eventType: "parcel.created",
      producer: "parcels",
      personId: userId,
      payload: JSON.stringify(parcel.payload),
    });
    const { consumer } = broker.getLocalService("search") as ConsumingService;
    await waitFor(() => consumer.counts.foreign === 1, { message: "the count" });
    expect(handledIds).not.toContain(eventId);
  });
});

describe("messages whose headers can't be copied", () => {
  let deep = {};
  for (let depth = 0; depth < 9_000; depth++) deep = { a: deep };
  it.each<[string, Options.Publish]>([
    ["thousands of nested tables", { headers: { deep } }],
    ["no room for ours", { headers: { large: "x".repeat(65_500) } }],
  ])(
    "dead-letters the message with its original error and drops the headers: %s",
    async (_, options) => {
      const event = envelope(2, { version: "v9" });
      publish(event, { ...options, correlationId: "request-1" });
      expect(
        await waitForDocument("search", "dead_letters", { eventId: event.eventId }),
      ).toMatchObject({
        code: "UNKNOWN_VERSION",
        properties: {
          correlationId: "request-1",
          headers: { "x-headers-dropped": expect.any(String) },
        },
      });
    },
  );
});

it('a dead letter keeps a nested header with the key "!", which amqplib treats as a type marker', async () => {
  // Without the wrapper, amqplib would take the key for the name of a type.
  const odd = { "!": "table", value: { "!": "nothing" } };
  const event = envelope(2, { version: "v9" });
  publish(event, { headers: { odd } });
  expect(
    await waitForDocument("search", "dead_letters", { eventId: event.eventId }),
  ).toMatchObject({ code: "UNKNOWN_VERSION", properties: { headers: { odd } } });
});
