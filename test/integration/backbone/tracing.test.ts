/** Tests the spans that an OpenTelemetry collector receives for an event on its way from publisher to consumer. */
import { describe, expect, it } from "@jest/globals";
import { HOUR_MS, newId } from "#backbone/basics";
import { createWorld } from "#harness/cluster";
import {
  buildHandlers,
  createConsumerService,
  createProducerService,
  defineConsumerContract,
  type LooseTx,
  producerContract,
} from "#harness/probe-domain";
import { waitFor } from "#harness/waits";
import relay from "../../../services/relay/relay.service.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { Collector, type ReceivedSpan } from "../../support/peers/collector.ts";

const BATCH = 3;
const seen = new Set<number>();

const { collector, broker } = await setUp(async (defer) => {
  const collector = await Collector.start();
  defer(() => collector.stop());
  const world = await createWorld({
    OTEL_EXPORTER_OTLP_ENDPOINT: collector.url,
    CONSUMER_PREFETCH: BATCH,
  });
  defer(() => world.dispose());
  const search = buildHandlers(async ({ payload: { n, mode } }) => {
    const isFirst = !seen.has(n);
    seen.add(n);
    if (mode === "fail" || (mode === "once" && isFirst))
      throw new TypeError("Olga's tap does not work");
  });
  // This handler waits until the prefetch is full, however slowly the events arrive.
  const inBatches = buildHandlers(async () => {}, {
    pattern: "ticket.closed",
    lingerMs: HOUR_MS,
  });
  const broker = await world.startBroker({
    contracts: [producerContract, defineConsumerContract("search", ["ticket.*"])],
    services: [
      createProducerService(),
      createConsumerService("search", [search, inBatches], ["ticket.*"]),
      relay,
    ],
  });
  return { collector, broker };
});

describe("tracing", () => {
  /** Creates the trace context of a request from an outside caller that has started its own trace. */
  const createCallerTrace = () => {
    const traceId = newId().replaceAll("-", "");
    return { traceId, traceparent: `00-${traceId}-00f067aa0ba902b7-01` };
  };
  const publish = (
    traceparent: string,
    events: readonly { n: number; mode?: string }[],
    { timestamp = new Date(), type = "ticket.created" } = {},
  ): Promise<void> =>
    broker.backbone.store("tickets", { traceparent }).inTransaction(async (tx) => {
      const loose = tx as unknown as LooseTx;
      for (const event of events) loose.publish(type, event, { timestamp });
    });
  /** Waits until the trace has `count` spans with this name, and returns its spans. */
  const waitForSpans = (
    traceId: string,
    name: RegExp,
    count: number,
  ): Promise<ReceivedSpan[]> =>
    waitFor(
      async () => {
        const spans = collector.of(traceId);
        return spans.filter((span) => name.test(span.name)).length >= count && spans;
      },
      {
        deadlineMs: 40_000,
        message: `${count} of ${name} in ${traceId}`,
      },
    ) as Promise<ReceivedSpan[]>;

  it("continues the caller's trace through the relay to the consumer", async () => {
    const { traceId, traceparent } = createCallerTrace();
    await publish(traceparent, [{ n: 1 }]);
    const spans = await waitForSpans(traceId, /^process/, 1);
    const send = spans.find(({ kind }) => kind === "producer");
    const process = spans.find(({ kind }) => kind === "consumer");
    expect(send).toMatchObject({
      service: "relay",
      name: "send app.events:ticket.created",
      kind: "producer",
      parentId: "00f067aa0ba902b7",
      error: undefined,
    });
    expect(process).toMatchObject({
      service: "search",
      name: "process app.events:ticket.created:search.q",
      kind: "consumer",
      parentId: send?.id,
      attributes: {
        "messaging.system": "rabbitmq",
        "messaging.operation.type": "process",
        "messaging.message.id": send?.attributes["messaging.message.id"],
        "residents.attempt": 1,
      },
    });
  });

  it("records a span for each attempt, with the error's type but not its message", async () => {
    const { traceId, traceparent } = createCallerTrace();
    await publish(traceparent, [{ n: 2, mode: "once" }]);
    const spans = await waitForSpans(traceId, /^process/, 2);
    const attempts = spans.filter(({ name }) => name.startsWith("process"));
    expect(attempts.map(({ error }) => error)).toEqual(["TypeError", undefined]);
    expect(attempts.map(({ attributes }) => attributes["residents.attempt"])).toEqual([
      1, 2,
    ]);
    expect(attempts[0]?.events[0]).toMatchObject({ name: "exception" });
    expect(JSON.stringify(spans)).not.toContain("Olga");
  });

  it("traces a message through the retry queues to the dead-letter queue", async () => {
    const { traceId, traceparent } = createCallerTrace();
    await publish(traceparent, [{ n: 3, mode: "fail" }]);
    const spans = await waitForSpans(traceId, /dlq$/, 1);
    const copies = spans.filter(({ name }) => /^send search/.test(name));
    expect(copies.map(({ name }) => name)).toEqual([
      ...[1, 2, 4, 8].map((seconds) => `send search.retry.${seconds}s`),
      "send search.dlq",
    ]);
    const attempts = spans.filter(({ name }) => name.startsWith("process"));
    expect(attempts.map(({ attributes }) => attributes["residents.attempt"])).toEqual([
      1, 2, 3, 4, 5, 6,
    ]);
    expect(new Set(attempts.map(({ parentId }) => parentId)).size).toBe(1);
  });

  it("links the spans of events that share a transaction", async () => {
    const callers = Array.from({ length: BATCH }, createCallerTrace);
    const publishing = callers.map(({ traceparent }, index) =>
      publish(traceparent, [{ n: 10 + index }], { type: "ticket.closed" }),
    );
    await Promise.all(publishing);
    const traces = await Promise.all(
      callers.map(({ traceId }) => waitForSpans(traceId, /^process/, 1)),
    );
    const spans = traces.flat().filter(({ kind }) => kind === "consumer");
    const [first, ...others] = spans.sort((a, b) => b.links.length - a.links.length);
    expect(first?.links).toHaveLength(2);
    expect(others.map(({ links }) => links)).toEqual([[first?.id], [first?.id]]);
  });

  it("starts a new, linked trace for an event that is published long after it happened", async () => {
    const { traceparent } = createCallerTrace();
    await publish(traceparent, [{ n: 20 }], {
      timestamp: new Date(Date.now() - HOUR_MS),
    });
    const lateSpan = await waitFor(
      async () => collector.spans.find(({ links }) => links[0] === "00f067aa0ba902b7"),
      { message: "a link to the caller" },
    );
    expect(lateSpan).toMatchObject({
      name: "send app.events:ticket.created",
      parentId: "",
    });
  });

  it("exports no spans if the caller's trace is not sampled", async () => {
    const [sampled, unsampled] = [createCallerTrace(), createCallerTrace()];
    await publish(unsampled.traceparent.replace(/01$/, "00"), [{ n: 30 }]);
    await waitFor(() => seen.has(30), { message: "the effect" });
    await publish(sampled.traceparent, [{ n: 31 }]);
    await waitForSpans(sampled.traceId, /^process/, 1);
    expect(collector.of(unsampled.traceId)).toEqual([]);
  });
});
