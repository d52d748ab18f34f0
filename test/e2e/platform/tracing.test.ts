/** Tests the OpenTelemetry trace of a new ticket across all services, as a collector receives it. */
import { writeFileSync } from "node:fs";
import { afterAll, describe, expect, it } from "@jest/globals";
import { matches } from "#backbone/support";
import { seedMatrixFixture } from "#harness/matrix";
import { type ApiResponse, createProductWorld, startProduct } from "#harness/product";
import { waitFor } from "#harness/waits";
import { contracts } from "../../../services/contracts.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { Collector, type ReceivedSpan } from "../../support/peers/collector.ts";
import { Receiver } from "../../support/receiver.ts";
import { waterfall } from "../../support/waterfall.ts";

const CLIENT_TRACE_ID = "4bf92f3577b34da6a3ce929d0e0e4736";
/** The id of the client's span, which the client sends in the `traceparent` header. */
const CLIENT_SPAN_ID = "00f067aa0ba902b7";
/** These services consume `ticket.created`. */
const consumers = contracts
  .filter(({ consumes }) => consumes.some((key) => matches(key, "ticket.created")))
  .map(({ service }) => service);

const { collector, rest, house } = await setUp(async (defer) => {
  const [collector, receiver] = await Promise.all([Collector.start(), Receiver.start()]);
  defer(() => receiver.stop());
  defer(() => collector.stop());
  const world = await createProductWorld({
    OTEL_EXPORTER_OTLP_ENDPOINT: collector.url,
    WEBHOOKS_TO_PRIVATE_NETWORKS: true,
  });
  defer(() => world.dispose());
  const { rest } = await startProduct(world);
  const house = await seedMatrixFixture(rest, await rest.admin());
  const hook = {
    url: `${receiver.url}/a-secret-path?key=secret`,
    buildingIds: [house.buildingId],
    eventTypes: ["ticket.created"],
  };
  await rest.ok(201, house.as("managerA").post("/webhook-endpoints", hook));
  return { collector, rest, house };
});

const report = (headers: Record<string, string> = {}): Promise<ApiResponse> => {
  const ticket = {
    unitId: house.unitId,
    category: "plumbing",
    title: "Olga's tap",
    description: "It drips.",
  };
  return rest.ok(201, house.as("residentA").post("/tickets", ticket, headers));
};
const filterConsumerSpans = (spans: readonly ReceivedSpan[]): ReceivedSpan[] =>
  spans.filter(({ name }) => name.startsWith("process app.events:ticket.created:"));
/** Returns the spans whose parents have not reached the collector. */
const findOrphans = (spans: readonly ReceivedSpan[]): ReceivedSpan[] => {
  const ids = new Set([CLIENT_SPAN_ID, "", ...spans.map(({ id }) => id)]);
  return spans.filter(({ parentId }) => !ids.has(parentId));
};
/** Waits until the trace has every consumer, the webhook call, the moderation result and the parent of every span. */
const waitForTrace = (traceId: string): Promise<ReceivedSpan[]> =>
  waitFor(
    async () => {
      const spans = collector.of(traceId);
      const isWhole =
        filterConsumerSpans(spans).length >= consumers.length &&
        ["POST 127.0.0.1", "process app.events:ai.moderation_result:tickets.q"].every(
          (wanted) => spans.some(({ name }) => name === wanted),
        ) &&
        findOrphans(spans).length === 0;
      return isWhole && spans;
    },
    { deadlineMs: 30_000, message: `the whole trace ${traceId}` },
  ) as Promise<ReceivedSpan[]>;
const getTraceId = ({ headers }: ApiResponse): string =>
  String(headers.get("x-request-id")).replaceAll("-", "");

describe("tracing a ticket", () => {
  afterAll(async () => {
    const { TRACE_PICTURE } = process.env;
    if (TRACE_PICTURE)
      writeFileSync(
        TRACE_PICTURE,
        waterfall(await waitForTrace(getTraceId(await report()))),
      );
  });

  const findServerSpan = (spans: readonly ReceivedSpan[]): ReceivedSpan | undefined =>
    spans.find(({ kind }) => kind === "server");

  it("one trace links the request to every consumer and to the outgoing webhook, without personal data", async () => {
    const spans = await waitForTrace(getTraceId(await report()));
    const request = findServerSpan(spans);
    expect(request).toMatchObject({
      service: "api",
      name: "POST /api/v1/tickets",
      kind: "server",
      parentId: "",
      attributes: { "http.response.status_code": 201 },
    });
    const create = spans.find(({ name }) => name === "tickets.create");
    expect(create).toMatchObject({ service: "tickets", parentId: request?.id });
    const send = spans.find(({ name }) => name === "send app.events:ticket.created");
    expect(send).toMatchObject({ service: "relay", parentId: create?.id });
    expect(
      filterConsumerSpans(spans)
        .map(({ service }) => service)
        .sort(),
    ).toEqual([...consumers].sort());
    for (const { parentId } of filterConsumerSpans(spans))
      expect(parentId).toBe(send?.id);
    expect(JSON.stringify(spans)).not.toMatch(/Olga|drips|secret|@example|127\.0\.0\.1:/);
  });

  it("continues the trace from the client's traceparent header", async () => {
    await report({ traceparent: `00-${CLIENT_TRACE_ID}-${CLIENT_SPAN_ID}-01` });
    const request = findServerSpan(await waitForTrace(CLIENT_TRACE_ID));
    expect(request).toMatchObject({ parentId: CLIENT_SPAN_ID, kind: "server" });
  });

  it.each([
    "00-4bf92f3577b34da6a3ce929d0e0e4736-0000000000000000-01",
    "00-4BF92F3577B34DA6A3CE929D0E0E4736-00f067aa0ba902b7-01",
    "nonsense",
  ])(
    "starts a new trace if the traceparent header is invalid: %s",
    async (traceparent) => {
      const request = findServerSpan(
        await waitForTrace(getTraceId(await report({ traceparent }))),
      );
      expect(request).toMatchObject({ parentId: "", name: "POST /api/v1/tickets" });
    },
  );

  it("an error response includes its trace id, and a 404 doesn't mark spans as errors", async () => {
    const answer = await house.as("residentA").get(`/tickets/${house.unitId}`);
    expect(answer).toMatchObject({ status: 404, body: { traceId: getTraceId(answer) } });
    const spans = await waitFor(
      async () => {
        const found = collector.of(answer.body.traceId);
        return found.some(({ parentId }) => parentId === "") && found;
      },
      { message: "the trace of the refusal" },
    );
    expect((spans as ReceivedSpan[]).map(({ error }) => error)).not.toContain("404");
    const get = (spans as ReceivedSpan[]).find(({ name }) => name === "tickets.get");
    expect(get).toMatchObject({
      error: undefined,
      attributes: { "error.type": expect.any(String) },
    });
  });
});
