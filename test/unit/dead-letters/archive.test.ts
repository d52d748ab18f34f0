/** Tests how a message from a dead-letter queue is parsed and stored in the archive. */
import { describe, expect, it } from "@jest/globals";
import type { ConsumeMessage } from "amqplib";
import Type from "typebox";
import type { DeadLetter } from "#backbone/operations";
import { defineContract, event } from "#shared/contract";
import { createRegistry } from "#shared/domain/registry";
import { decideArchiving } from "../../../mixins/dead-letters/archive-decision.ts";
import { toStoredBody } from "../../../mixins/dead-letters/body.ts";
import {
  brokerCauseHeaders,
  type IncomingDeadLetter,
  parseIncoming,
} from "../../../mixins/dead-letters/incoming.ts";
import { toSafeJson } from "../../../mixins/dead-letters/json-safe.ts";

const contract = defineContract({
  service: "things",
  summary: "",
  events: { "thing.made": event({ size: Type.Integer() }) },
  consumes: [],
  actions: {},
});
const registry = createRegistry([contract]);
const now = new Date("2026-03-01T12:00:00Z");
const eventId = "0198c0de-0000-7000-8000-000000000001";
const body = {
  eventId,
  version: "v1",
  eventType: "thing.made",
  timestamp: now.toISOString(),
  payload: { size: 1, buildingId: "b1" },
};

function message(
  content: Buffer | object,
  headers: Record<string, unknown> = {},
): ConsumeMessage {
  const bytes = Buffer.isBuffer(content) ? content : Buffer.from(JSON.stringify(content));
  return {
    content: bytes,
    fields: {},
    properties: { headers, type: "thing.made" },
  } as unknown as ConsumeMessage;
}
const read = (
  content: Buffer | object,
  headers: Record<string, unknown> = {},
): IncomingDeadLetter => parseIncoming(message(content, headers), "lab", registry, now);
const failureHeaders = {
  "x-attempt": 6,
  "x-error-code": "BROKEN",
  "x-error-message": "no",
  "x-first-failed-at": "2026-03-01T11:59:00.000Z",
};

describe("parsing a dead-lettered message", () => {
  it("reads the event, the failure and the building", () => {
    expect(read(body, failureHeaders)).toMatchObject({
      id: `lab:${eventId}`,
      eventId,
      eventType: "thing.made",
      tenant: { buildingId: "b1" },
      code: "BROKEN",
      message: "no",
      attempts: 6,
      episode: 1,
      firstFailedAt: new Date("2026-03-01T11:59:00Z"),
    });
  });

  it.each([
    ["empty", Buffer.alloc(0), "NOT_JSON"],
    ["binary", Buffer.from([0xff, 0x00, 0xfe]), "NOT_JSON"],
    ["an array", [1], "NO_ENVELOPE"],
    ["1 MB", Buffer.alloc(1_000_000, "x"), "TOO_LARGE"],
  ])("uses the body's hash as the id if the body is %s", (_, content, code) => {
    const first = read(content);
    expect(first.id).toMatch(/^lab:sha256-[0-9a-f]{64}$/);
    expect(first).toMatchObject({ eventId: null, code });
    expect(read(content).id).toBe(first.id);
    expect(read(Buffer.from("other")).id).not.toBe(first.id);
  });

  it("reports the reason delivery_limit if RabbitMQ dead-lettered the message, even if it has headers from an earlier retry", () => {
    const death = { reason: "delivery_limit", queue: "lab.q", count: 1 };
    // The delivery count in the header is the dead-letter queue's own.
    expect(read(body, { "x-death": [death], "x-delivery-count": 3 })).toMatchObject({
      code: "delivery_limit",
      attempts: 20,
    });
    expect(
      read(body, {
        ...failureHeaders,
        "x-death": [death, { reason: "expired", queue: "lab.retry.1s" }],
      }),
    ).toMatchObject({ code: "delivery_limit" });
    expect(
      read(body, {
        ...failureHeaders,
        "x-death": [{ reason: "expired", queue: "lab.retry.1s" }],
      }),
    ).toMatchObject({ code: "BROKEN" });
  });

  it.each([
    ["delivery_limit", /20 times/, 20],
    ["maxlen", /policy limits/, 0],
    ["expired", /message-ttl/, 0],
    ["a later reason", /a later reason/, 0],
  ])(
    'keeps RabbitMQ\'s reason "%s", with a queue prefix and in a copy of the message',
    (reason, expectedMessage, attempts) => {
      const queue = "trial.lab.q";
      const dead = message(body, { "x-death": [{ reason, queue }] });
      const copy = message(body, brokerCauseHeaders(dead, queue));
      for (const delivery of [dead, copy])
        expect(parseIncoming(delivery, "lab", registry, now, queue)).toMatchObject({
          code: reason,
          message: expect.stringMatching(expectedMessage),
          attempts,
        });
    },
  );

  it("ignores malformed headers, and a header that names another service's dead letter", () => {
    expect(read(body, { "x-dead-letter": "other:1" }).id).toBe(`lab:${eventId}`);
    expect(
      read(body, {
        "x-dead-letter": { a: 1 },
        "x-attempt": "six",
        "x-episode": -1,
        "x-first-failed-at": "soon",
      }),
    ).toMatchObject({
      id: `lab:${eventId}`,
      attempts: 1,
      episode: 1,
      firstFailedAt: now,
    });
    expect(read(body, { "x-dead-letter": "lab:sha256-ab" }).id).toBe("lab:sha256-ab");
  });

  it("converts the message's properties to plain JSON", () => {
    const nested = {
      a: Buffer.from("x"),
      "b\0c": 1n,
      d: new Date(0),
      e: [undefined, Number.NaN],
    };
    expect(toSafeJson(nested)).toEqual({
      a: "eA==",
      bc: "1",
      d: "1970-01-01T00:00:00.000Z",
      e: [null, "NaN"],
    });
    let deep: object = {};
    for (let i = 0; i < 100; i++) deep = { deep };
    expect(JSON.stringify(toSafeJson(deep))).toContain("nested too deep");
  });
});

const decide = (
  existing: DeadLetter | null,
  incoming: IncomingDeadLetter,
  done = false,
) => decideArchiving(existing, done, incoming, toStoredBody(incoming.content), now);
const storedDeadLetter = (change: Partial<DeadLetter> = {}): DeadLetter => {
  const first = decide(null, read(body, failureHeaders));
  if (first.kind !== "insert") throw new Error("expected an insert");
  return { ...first.document, ...change };
};

describe("archiving a dead letter", () => {
  it("stores a new dead letter as open, with an audit entry", () => {
    const decision = decide(null, read(body, failureHeaders));
    expect(decision).toMatchObject({
      kind: "insert",
      document: {
        status: "open",
        version: 1,
        fingerprint: "lab|BROKEN|thing.made",
        body: JSON.stringify(body),
        bodyEncoding: "utf8",
      },
      audit: {
        step: "archived",
        actorId: "system:lab",
        detail: { code: "BROKEN", episode: 1, again: false },
      },
    });
  });

  it("drops the message if its event has already been handled", () => {
    expect(decide(null, read(body, failureHeaders), true)).toEqual({
      kind: "drop",
      reason: "done",
    });
    expect(
      decide(
        storedDeadLetter({ status: "replaying", episode: 2 }),
        read(body, { ...failureHeaders, "x-episode": 2 }),
        true,
      ),
    ).toEqual({
      kind: "drop",
      reason: "done",
    });
  });

  it.each(["open", "discarded", "replaying"] as const)(
    "drops a duplicate of the original failed message while the dead letter is %s",
    (status) => {
      const episode = status === "replaying" ? 2 : 1;
      expect(
        decide(storedDeadLetter({ status, episode }), read(body, failureHeaders)),
      ).toEqual({
        kind: "drop",
        reason: "known",
      });
    },
  );

  it("a replayed event that fails again reopens its dead letter instead of creating a second one", () => {
    const decision = decide(
      storedDeadLetter({ status: "replaying", episode: 2, version: 2 }),
      read(body, { ...failureHeaders, "x-error-code": "OTHER", "x-episode": 2 }),
    );
    expect(decision).toMatchObject({
      kind: "reopen",
      document: {
        status: "open",
        episode: 2,
        version: 3,
        code: "OTHER",
        fingerprint: "lab|OTHER|thing.made",
      },
      audit: { step: "archived", detail: { again: true, episode: 2 } },
    });
  });

  it("a late message from an older replay does not end the current replay", () => {
    expect(
      decide(
        storedDeadLetter({ status: "replaying", episode: 3 }),
        read(body, { ...failureHeaders, "x-episode": 2 }),
      ).kind,
    ).toBe("drop");
  });
});
