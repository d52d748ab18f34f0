/** Tests batch handlers (`handleAll`), which get several events in one call and one transaction. */
import { beforeEach, describe, expect, it } from "@jest/globals";
import amqp from "amqplib";
import Type from "typebox";
import { HOUR_MS, newId } from "#backbone/basics";
import { OUTBOX } from "#backbone/operations";
import { createWorld } from "#harness/cluster";
import { type LooseTx, type ProbePayload, producerContract } from "#harness/probe-domain";
import { waitFor } from "#harness/waits";
import { defineContract, event } from "#shared/contract";
import { domainOf } from "#shared/domain/domain";
import type { OutboxRow } from "../../../mixins/outbox/row.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const LINGER_MS = 300;
/** The handler of this event type waits until the prefetch of ten is full, however slowly the events arrive. */
const BATCHED_EVENT_TYPE = "ticket.closed";

interface Arrival {
  event: { eventId: string; payload: ProbePayload };
  tx: LooseTx;
}

/** The event numbers of each call of the handler, whether the call committed or failed. */
const calls: number[][] = [];
const failing = new Set<number>();
const contract = defineContract({
  service: "search",
  summary: "Keeps.",
  events: { "ticket.kept": event({ n: Type.Integer() }) },
  consumes: ["ticket.created", BATCHED_EVENT_TYPE],
  actions: {},
});

const { broker, channel } = await setUp(async (defer) => {
  const world = await createWorld({ CONSUMER_PREFETCH: 10 });
  defer(() => world.dispose());
  const handleAll = async (arrivals) => {
    const batch = arrivals as unknown as [Arrival, ...Arrival[]];
    calls.push(batch.map((arrival) => arrival.event.payload.n));
    if (batch.some((arrival) => failing.has(arrival.event.payload.n)))
      throw new Error("one of them is bad");
    const docs = batch.map((arrival) => ({
      _id: arrival.event.eventId,
      n: arrival.event.payload.n,
    }));
    const fresh = await batch[0].tx
      .collection<{ _id: string; n: number }>("kept")
      .insertMissing(docs);
    const isFresh = new Set(fresh.map(({ _id }) => _id));
    for (const { event, tx } of batch)
      if (isFresh.has(event.eventId)) tx.publish("ticket.kept", { n: event.payload.n });
  };
  const handler = { handleAll, lingerMs: LINGER_MS };
  const broker = await world.startBroker({
    contracts: [producerContract, contract],
    services: [
      domainOf(contract, {
        handlers: {
          "ticket.created": handler,
          [BATCHED_EVENT_TYPE]: { ...handler, lingerMs: HOUR_MS },
        },
      }),
    ],
  });
  const connection = await amqp.connect(world.env.AMQP_URL);
  defer(() => connection.close());
  const channel = await connection.createChannel();
  return { broker, channel };
});

describe("batch handlers", () => {
  const db = () => broker.backbone.database("search");
  const kept = () => db().collection<{ _id: string; n: number }>("kept");
  const rows = () => db().collection<OutboxRow>(OUTBOX);
  const send = (n: number, eventType?: string): string => {
    const eventId = newId();
    publish({ eventId, n }, eventType);
    return eventId;
  };
  const publish = (
    { eventId, n }: { eventId: string; n: number },
    eventType = "ticket.created",
  ): void => {
    const head = {
      eventId,
      version: "v1",
      eventType,
      timestamp: new Date(),
    };
    const body = Buffer.from(JSON.stringify({ ...head, payload: { n } }));
    channel.publish("app.events", eventType, body, { persistent: true });
  };
  const sendAll = (from: number, count: number, eventType?: string): string[] =>
    Array.from({ length: count }, (_, index) => send(from + index, eventType));

  beforeEach(() => {
    calls.length = 0;
    failing.clear();
  });

  it("many events are handled in a few calls, and each follow-up event names the event that caused it", async () => {
    const sent = sendAll(100, 30, BATCHED_EVENT_TYPE);
    await waitFor(
      async () => (await kept().countDocuments({ n: { $gte: 100, $lt: 130 } })) === 30,
      {
        message: "all of them",
      },
    );
    expect(calls.flat().sort()).toEqual(
      Array.from({ length: 30 }, (_, index) => 100 + index),
    );
    expect(calls.length).toBeLessThan(10);
    const causes = (await rows().find({}).toArray()).map(({ meta }) => meta.causationId);
    expect(causes.sort()).toEqual(sent.sort());
    expect(await db().collection("inbox").countDocuments({})).toBe(30);
  });

  it("a single event is handled once the wait for a fuller batch has ended", async () => {
    const startedAt = performance.now();
    send(200);
    await waitFor(() => kept().findOne({ n: 200 }), { message: "it" });
    expect(performance.now() - startedAt).toBeGreaterThan(LINGER_MS - 10);
    expect(calls).toEqual([[200]]);
  });

  it("a failing event does not block the rest of its batch, and is retried later", async () => {
    failing.add(305);
    sendAll(300, 10);
    await waitFor(
      async () => (await kept().countDocuments({ n: { $gte: 300, $lt: 310 } })) === 9,
      {
        message: "the others",
      },
    );
    expect(await kept().findOne({ n: 305 })).toBeNull();
    failing.clear();
    await waitFor(() => kept().findOne({ n: 305 }), { message: "its next try" });
  });

  it("`insertMissing` leaves an existing document unchanged, and stores the rest of the batch", async () => {
    const existingId = newId();
    await kept().insertOne({ _id: existingId, n: 599 });
    sendAll(500, 9, BATCHED_EVENT_TYPE);
    publish({ eventId: existingId, n: 509 }, BATCHED_EVENT_TYPE);
    await waitFor(
      async () =>
        (await db().collection("inbox").countDocuments({ eventId: existingId })) === 1,
      {
        message: "the one that is there",
      },
    );
    await waitFor(
      async () => (await kept().countDocuments({ n: { $gte: 500, $lt: 509 } })) === 9,
      {
        message: "the others",
      },
    );
    expect(await kept().findOne({ _id: existingId })).toMatchObject({ n: 599 });
    expect(await rows().countDocuments({ "meta.causationId": existingId })).toBe(0);
    expect(
      calls.filter((numbers) => numbers.includes(509)).map(({ length }) => length),
    ).toEqual([10, 1]);
  });

  it("an event that is delivered twice takes effect once", async () => {
    const eventId = newId();
    for (let copy = 0; copy < 2; copy++) publish({ eventId, n: 400 });
    await waitFor(() => kept().findOne({ n: 400 }), { message: "its effect" });
    send(401);
    await waitFor(() => kept().findOne({ n: 401 }), { message: "the next one" });
    expect(await kept().countDocuments({ n: 400 })).toBe(1);
    expect(await rows().countDocuments({ "meta.causationId": eventId })).toBe(1);
  });
});
