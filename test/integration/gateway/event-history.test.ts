/** Tests the REST routes for the event log and an event's history, with the real relay, RabbitMQ and consumers. */
import { describe, expect, it } from "@jest/globals";
import { createWorld, getGatewayUrl } from "#harness/cluster";
import {
  buildHandlers,
  createConsumerService,
  createProducerService,
  defineConsumerContract,
  producerContract,
} from "#harness/probe-domain";
import { waitFor } from "#harness/waits";
import analyticsService from "../../../services/analytics/analytics.service.ts";
import { analytics } from "../../../services/analytics/contract.ts";
import { relay as relayContract } from "../../../services/relay/contract.ts";
import relay from "../../../services/relay/relay.service.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { gatewayContracts, gatewayServices } from "../../support/gateway-domain.ts";
import { allowServerErrors } from "../../support/server-errors.ts";

// biome-ignore lint/suspicious/noExplicitAny: answers of the API, checked by the assertions
type ResponseBody = any;
const flakyHandler = { fails: true };

// `ai` has a queue for the event, but no node runs that service.
const contracts = [
  ...gatewayContracts,
  relayContract,
  analytics,
  producerContract,
  defineConsumerContract("search"),
  defineConsumerContract("billing"),
  defineConsumerContract("ai"),
];

const broker = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const done = buildHandlers(async () => {});
  const flaky = buildHandlers(async (event) => {
    if (flakyHandler.fails && event.payload.mode === "fail")
      throw Object.assign(new Error("boom"), { code: "BOOM" });
  });
  const broker = await world.startBroker({
    contracts,
    services: [
      ...gatewayServices(),
      relay,
      analyticsService,
      createProducerService(),
      createConsumerService("search", [done]),
      createConsumerService("billing", [flaky]),
    ],
  });
  return broker;
});

const getOps = async (
  path: string,
  token = "admin",
): Promise<{ status: number; body: ResponseBody }> => {
  const response = await fetch(`${getGatewayUrl(broker)}/api/v1/ops${path}`, {
    headers: { authorization: `Bearer ${token}` },
  });
  return { status: response.status, body: await response.json() };
};
const create = async (params: object, correlationId: string): Promise<string> =>
  (
    (await broker.call("tickets.create", params, { meta: { correlationId } })) as {
      id: string;
    }
  ).id;
const showHistory = async (id: string): Promise<ResponseBody> =>
  (await getOps(`/events/${id}`)).body;

describe("event log", () => {
  it("an event's history shows its commit, its publication, and each consumer's state", async () => {
    const id = await create({ n: 1, mode: "fail" }, "flow-1");
    let found: ResponseBody;
    const eventHistory = await waitFor(
      async () => {
        found = await showHistory(id);
        const states = Object.fromEntries(
          (found.consumers ?? []).map((consumer: ResponseBody) => [
            consumer.service,
            consumer.state,
          ]),
        );
        return (
          states.search === "done" &&
          states.analytics === "done" &&
          states.billing === "retrying" &&
          found.published.at &&
          found
        );
      },
      {
        message: () =>
          `search and analytics are done, billing retries: ${JSON.stringify(found)}`,
      },
    );
    expect(eventHistory).toMatchObject({
      eventId: id,
      eventType: "ticket.created",
      version: "v1",
      producer: "tickets",
      correlationId: "flow-1",
      aggregateId: "1",
      payload: { n: 1, mode: "fail" },
      committed: { service: "tickets", at: expect.any(String) },
      published: { state: "published", at: expect.any(String), reason: null },
      unavailable: ["ai"],
    });
    const billing = eventHistory.consumers.find(
      (consumer: ResponseBody) => consumer.service === "billing",
    );
    expect(billing.failures[0]).toMatchObject({
      attempt: 1,
      code: "BOOM",
      message: "boom",
    });
    expect(
      eventHistory.consumers.map((consumer: ResponseBody) => consumer.service),
    ).toEqual(["ai", "analytics", "billing", "search"]);
    expect(eventHistory.consumers[0].state).toBe("unknown");
    flakyHandler.fails = false;
    const recovered = await waitFor(
      async () =>
        (await showHistory(id)).consumers.find(
          (consumer: ResponseBody) =>
            consumer.service === "billing" && consumer.state === "done",
        ),
      { message: "billing is done after a retry" },
    );
    expect(recovered.attempt).toBe(recovered.failures.length + 1);
  });

  it("lists events by type and correlation id, newest first, in pages and without payloads", async () => {
    const ids = [];
    for (let n = 0; n < 3; n++) ids.push(await create({ n }, "flow-2"));
    await waitFor(
      async () => (await getOps("/events?correlationId=flow-2")).body.items?.length === 3,
      {
        message: "three events are logged",
      },
    );
    const first = (
      await getOps("/events?correlationId=flow-2&eventType=ticket.created&limit=2")
    ).body;
    expect(first.items.map((item: ResponseBody) => item.eventId)).toEqual([
      ids[2],
      ids[1],
    ]);
    expect(first.items[0].payload).toBeUndefined();
    const second = (
      await getOps(`/events?correlationId=flow-2&limit=2&cursor=${first.nextCursor}`)
    ).body;
    expect([
      second.items.map((item: ResponseBody) => item.eventId),
      second.nextCursor,
    ]).toEqual([[ids[0]], null]);
    expect((await getOps("/events?eventType=nothing.here")).body.items).toEqual([]);
    const future = encodeURIComponent(new Date(Date.now() + 60_000).toISOString());
    expect((await getOps(`/events?from=${future}`)).body.items).toEqual([]);
    expect((await getOps("/events?cursor=%21")).status).toBe(422);
    const saga = (await getOps("/sagas/flow-2")).body;
    expect([
      saga.items.map((item: ResponseBody) => item.eventId),
      saga.truncated,
    ]).toEqual([ids, false]);
  });

  it("counts events by day and type", async () => {
    const { items } = (await getOps("/counts?eventType=ticket.created")).body;
    expect(items).toEqual([
      {
        day: new Date().toISOString().slice(0, 10),
        buildingId: null,
        eventType: "ticket.created",
        count: expect.any(Number),
      },
    ]);
    expect(items[0].count).toBeGreaterThanOrEqual(4);
  });

  it("returns 403 for users who are not administrators", async () => {
    for (const path of ["/events", "/sagas/x", "/counts"])
      expect((await getOps(path, "user")).status).toBe(403);
  });

  it("returns 422 for a malformed id; for an unknown id, 503 while a service is down and otherwise 404", async () => {
    allowServerErrors(503);
    expect((await getOps("/events/nonsense")).status).toBe(422);
    expect((await getOps("/events/01932b6e-7c00-7000-8000-000000000001")).status).toBe(
      503,
    );
    const ai = broker.createService(createConsumerService("ai", []));
    await broker.waitForServices("ai", 5_000, 20);
    expect((await getOps("/events/01932b6e-7c00-7000-8000-000000000001")).status).toBe(
      404,
    );
    await broker.destroyService(ai);
  });
});
