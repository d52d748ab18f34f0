/** Tests how analytics builds an event's delivery history and the daily event counts. */
import { describe, expect, it } from "@jest/globals";
import type { EventTrace } from "#backbone/operations";
import { type Contract, defineContract, event } from "#shared/contract";
import {
  buildLoggedHistory,
  type LoggedRecords,
} from "../../../services/analytics/event-history.ts";
import { buildEventDoc, computeCounts } from "../../../services/analytics/model.ts";

const ID = "01932b6e-7c00-7000-8000-000000000001";
const at = (second: number): Date => new Date(Date.UTC(2026, 0, 31, 9, 30, second));
const service = (name: string, consumes: string[] = [], events = {}): Contract =>
  defineContract({ service: name, summary: name, events, consumes, actions: {} });
const contracts = [
  service("tickets", [], { "ticket.created": event({}) }),
  service("search", ["ticket.created"]),
  service("ai", ["ticket.*"]),
  service("notifications", ["*.created"]),
  service("billing", ["booking.created"]),
];
const trace = (name: string, overrides: Partial<EventTrace> = {}): EventTrace => ({
  service: name,
  outbox: [],
  inbox: null,
  failures: [],
  deadLetter: null,
  audit: [],
  ...overrides,
});
const row = (extra: object = {}): EventTrace["outbox"][number] => ({
  _id: ID,
  eventId: ID,
  eventType: "ticket.created",
  version: "v1",
  timestamp: at(0),
  body: JSON.stringify({ eventId: ID, payload: { ticketId: "t" } }),
  meta: { actorId: "u", correlationId: "c", producer: "tickets" },
  publishedAt: at(1),
  ...extra,
});
const inbox = (name: string, extra: object = {}) => ({
  _id: `${name}/${ID}`,
  consumer: name,
  eventId: ID,
  eventType: "ticket.created",
  at: at(2),
  attempt: 1,
  episode: 1,
  result: "handled" as const,
  ...extra,
});
const failure = (attempt: number) => ({
  attempt,
  episode: 1,
  at: at(attempt),
  code: "BOOM",
  message: "boom",
});
const deadLetter = (status: string): NonNullable<EventTrace["deadLetter"]> =>
  ({
    _id: `ai:${ID}`,
    status,
    code: "BOOM",
    edited: true,
    deadAt: at(20),
    replayedAs: [],
    episode: 2,
    eventType: "ticket.created",
  }) as unknown as NonNullable<EventTrace["deadLetter"]>;
const audit = (id: string, step: string, actorId: string): EventTrace["audit"][number] =>
  ({
    _id: id,
    deadLetterId: `ai:${ID}`,
    consumer: "ai",
    eventId: ID,
    step,
    at: at(30),
    actorId,
    detail: { x: 1 },
  }) as EventTrace["audit"][number];

const buildHistory = (records: Partial<LoggedRecords>) =>
  buildLoggedHistory(
    { eventId: ID, logEntry: null, traces: [], unavailable: [], ...records },
    contracts,
  );
const getConsumerState = (records: Partial<LoggedRecords>, name: string) =>
  buildHistory(records)?.consumers.find((consumer) => consumer.service === name)?.state;

describe("event history", () => {
  it("reports the commit, the publication and each consumer's outcome", () => {
    const history = buildHistory({
      traces: [
        trace("tickets", { outbox: [row()] }),
        trace("search", {
          inbox: inbox("search", { attempt: 3 }),
          failures: [failure(1), failure(2)],
        }),
        trace("notifications", { inbox: inbox("notifications", { result: "ignored" }) }),
        trace("ai"),
      ],
    });
    expect(history).toMatchObject({
      eventType: "ticket.created",
      actorId: "u",
      payload: { ticketId: "t" },
      committed: { service: "tickets", at: "2026-01-31T09:30:00.000Z" },
      published: { state: "published", at: "2026-01-31T09:30:01.000Z" },
    });
    expect(
      history?.consumers.map((consumer) => [
        consumer.service,
        consumer.state,
        consumer.attempt,
        consumer.failures.length,
      ]),
    ).toEqual([
      ["ai", "waiting", null, 0],
      ["notifications", "ignored", 1, 0],
      ["search", "done", 3, 2],
    ]);
  });

  it.each([
    ["pending", { publishedAt: null }],
    [
      "unroutable",
      { publishedAt: null, unroutable: { since: at(1), lastTriedAt: at(2), count: 3 } },
    ],
    ["failed", { publishedAt: null, failed: { at: at(1), reason: "too big" } }],
  ])("reports the publication state %s", (state, extra) => {
    expect(
      buildHistory({ traces: [trace("tickets", { outbox: [row(extra)] })] })?.published
        .state,
    ).toBe(state);
  });

  it.each([
    ["dead", "open"],
    ["replaying", "replaying"],
    ["discarded", "discarded"],
    ["done", "resolved"],
  ])("reports a consumer as %s while its dead letter is %s", (state, status) => {
    expect(
      getConsumerState(
        {
          traces: [
            trace("tickets", { outbox: [row()] }),
            trace("ai", { deadLetter: deadLetter(status), failures: [failure(1)] }),
          ],
        },
        "ai",
      ),
    ).toBe(state);
  });

  it("reports a consumer with failures and no outcome as retrying", () => {
    expect(
      getConsumerState(
        {
          traces: [
            trace("tickets", { outbox: [row()] }),
            trace("ai", { failures: [failure(1)] }),
          ],
        },
        "ai",
      ),
    ).toBe("retrying");
  });

  it('reports the consumer state of an unavailable service as "unknown", not as "waiting"', () => {
    const records = {
      traces: [trace("tickets", { outbox: [row()] })],
      unavailable: ["ai"],
    };
    expect(getConsumerState(records, "ai")).toBe("unknown");
    expect(buildHistory(records)?.unavailable).toEqual(["ai"]);
  });

  it("lists edits and replays in order, with the user who made them", () => {
    const replay = row({
      _id: "01932b6e-7c00-7000-8000-0000000000ff",
      target: { queue: "ai.q", headers: {} },
      publishedAt: at(31),
    });
    const history = buildHistory({
      traces: [
        trace("tickets", { outbox: [row()] }),
        trace("ai", {
          outbox: [replay],
          deadLetter: deadLetter("replaying"),
          audit: [audit("b", "replayed", "op-2"), audit("a", "edited", "op-1")],
        }),
      ],
    });
    expect(
      history?.history.map(({ step, actorId, service: where }) => [where, step, actorId]),
    ).toEqual([
      ["ai", "edited", "op-1"],
      ["ai", "replayed", "op-2"],
    ]);
    expect(history?.replays).toEqual([
      { service: "ai", publishedAt: "2026-01-31T09:30:31.000Z" },
    ]);
    expect(history?.committed?.service).toBe("tickets");
  });

  it("lists a republication with its user, in chronological order", () => {
    const republishedRow = row({
      publishedAt: null,
      republish: { at: at(59), by: "op-3" },
    });
    const history = buildHistory({
      traces: [
        trace("tickets", { outbox: [republishedRow] }),
        trace("ai", { audit: [audit("a", "archived", "system:ai")] }),
      ],
    });
    expect(
      history?.history.map(({ step, actorId, service: where }) => [where, step, actorId]),
    ).toEqual([
      ["ai", "archived", "system:ai"],
      ["tickets", "republished", "op-3"],
    ]);
    expect(history?.published.state).toBe("pending");
  });

  it("falls back to the event log after the outbox row has expired", () => {
    const logged = buildEventDoc(
      {
        eventId: ID,
        eventType: "ticket.created",
        version: "v1",
        timestamp: at(0),
        payload: { ticketId: "t" },
        meta: { producer: "tickets" },
      },
      event({}),
      at(2),
    );
    expect(buildHistory({ logEntry: logged })).toMatchObject({
      committed: { service: "tickets" },
      published: { state: "published", at: null },
      payload: { ticketId: "t" },
    });
  });

  it("accepts dates that arrive from another node as strings", () => {
    const remote = JSON.parse(
      JSON.stringify([
        trace("tickets", { outbox: [row()] }),
        trace("search", { inbox: inbox("search") }),
      ]),
    ) as EventTrace[];
    expect(
      buildHistory({ traces: remote })?.consumers.find(
        (consumer) => consumer.service === "search",
      )?.handledAt,
    ).toBe("2026-01-31T09:30:02.000Z");
  });

  it("reports an event as not found only if all services have responded", () => {
    const traces = [trace("tickets"), trace("ai")];
    expect(() => buildHistory({ traces })).toThrow("The event was not found.");
    expect(() => buildHistory({ traces, unavailable: ["search"] })).toThrow(
      "search did not answer",
    );
  });

  it("takes the publisher and the payload only from the publisher if services share an outbox", () => {
    const outbox = [row({ republish: { at: at(59), by: "op-3" } })];
    expect(
      buildHistory({ traces: [trace("ai", { outbox }), trace("tickets", { outbox })] }),
    ).toMatchObject({
      committed: { service: "tickets" },
      payload: { ticketId: "t" },
      history: [{ service: "tickets" }],
    });
    expect(buildHistory({ traces: [trace("ai", { outbox })] }).payload).toBeNull();
  });
});

describe("daily event counts", () => {
  it("groups events by UTC day, building and event type", () => {
    const doc = buildEventDoc(
      {
        eventId: ID,
        eventType: "ticket.created",
        version: "v1",
        timestamp: new Date("2026-01-31T23:59:59Z"),
        payload: { buildingId: "b" },
        meta: {},
      },
      event({}),
      at(0),
    );
    expect(computeCounts([doc, doc])).toEqual([
      {
        _id: "2026-01-31|b|ticket.created",
        day: "2026-01-31",
        buildingId: "b",
        eventType: "ticket.created",
        count: 2,
      },
    ]);
  });
});
