/** Tests how an operator edits the payload or the whole body of a dead letter. */
import { describe, expect, it } from "@jest/globals";
import Type from "typebox";
import { defineContract, event } from "#shared/contract";
import { createRegistry } from "#shared/domain/registry";
import { decideEdit } from "../../../mixins/dead-letters/edit.ts";
import { EditRefusedError } from "../../../mixins/dead-letters/errors.ts";
import { jsonDiff } from "../../../mixins/dead-letters/json-diff.ts";

const eventDefinition = event({
  size: Type.Integer(),
  buildingId: Type.String(),
  note: Type.Optional(Type.String()),
});
const registry = createRegistry([
  defineContract({
    service: "things",
    summary: "",
    events: { "thing.made": eventDefinition },
    consumes: [],
    actions: {},
  }),
]);
const eventId = "0198c0de-0000-7000-8000-000000000001";
const envelope = {
  eventId,
  version: "v1",
  eventType: "thing.made",
  timestamp: "2026-03-01T12:00:00.000Z",
  payload: { size: "big", buildingId: "b1" },
};
const toBuffer = (body: unknown) => Buffer.from(JSON.stringify(body));
const edit = (body: unknown, change: { payload: object } | { body: object }) =>
  decideEdit(Buffer.isBuffer(body) ? body : toBuffer(body), change, registry);

describe("editing a payload", () => {
  it("keeps the envelope, and lists the changes as JSON pointers", () => {
    const edited = edit(envelope, {
      payload: { size: 3, buildingId: "b1", note: "mended" },
    });
    expect(JSON.parse(edited.body)).toEqual({
      ...envelope,
      payload: { size: 3, buildingId: "b1", note: "mended" },
    });
    expect(edited.diff).toEqual([
      { path: "/payload/size", from: "big", to: 3 },
      { path: "/payload/note", to: "mended" },
    ]);
  });

  it.each([
    ["breaks the contract", { size: "small", buildingId: "b1" }, /size/],
    [
      "moves it to another building",
      { size: 1, buildingId: "b2" },
      /building can't be edited: it is b1/,
    ],
    [
      "has two violations, and names both",
      { size: "big", buildingId: "b1", note: 1 },
      /\/size .+; \/note /,
    ],
    [
      "is too large",
      { size: 1, buildingId: "b1", note: "x".repeat(300_000) },
      /limit is 262144/,
    ],
  ])("rejects an edit that %s", (_, payload, message) => {
    expect(() => edit(envelope, { payload })).toThrow(EditRefusedError);
    expect(() => edit(envelope, { payload })).toThrow(message);
  });

  it("rejects a payload edit if the message has no envelope or its type has no contract", () => {
    expect(() => edit(Buffer.from("nonsense"), { payload: { size: 1 } })).toThrow(
      /Send the complete event as `body`/,
    );
    expect(() =>
      edit({ ...envelope, eventType: "thing.lost" }, { payload: { size: 1 } }),
    ).toThrow(/No contract declares thing.lost/);
  });
});

describe("editing a whole body", () => {
  const valid = { ...envelope, payload: { size: 1, buildingId: "b1" } };

  it("replaces an unreadable body with a valid event", () => {
    expect(edit(Buffer.from([0xff, 0x00]), { body: valid })).toMatchObject({
      eventId,
      eventType: "thing.made",
      tenant: { buildingId: "b1" },
      diff: [{ path: "", from: "(2 bytes without a readable envelope)", to: valid }],
    });
  });

  it("can correct the version, but not the event id, the type or the building", () => {
    expect(edit({ ...valid, version: "v9" }, { body: valid }).diff).toEqual([
      { path: "/version", from: "v9", to: "v1" },
    ]);
    expect(() =>
      edit(envelope, {
        body: { ...valid, eventId: "0198c0de-0000-7000-8000-000000000002" },
      }),
    ).toThrow(/eventId can't be edited/);
    expect(() => edit(envelope, { body: { ...valid, eventType: "thing.lost" } })).toThrow(
      /eventType can't be edited/,
    );
    expect(() =>
      edit(envelope, {
        body: { ...valid, payload: { size: 1, buildingId: "b2" } },
      }),
    ).toThrow(/building can't be edited/);
  });

  it("rejects a body that is not a valid event", () => {
    expect(() => edit(Buffer.from("x"), { body: { eventId } })).toThrow(
      /not a valid event: eventType is missing/,
    );
  });
});

describe("jsonDiff", () => {
  it.each([
    [{ a: 1 }, { a: 1 }, []],
    [
      { a: { "b/c~d": 1 } },
      { a: { "b/c~d": 2 } },
      [{ path: "/a/b~1c~0d", from: 1, to: 2 }],
    ],
    [[1, 2], [1], [{ path: "/1", from: 2 }]],
    [{ a: [1] }, { a: {} }, [{ path: "/a", from: [1], to: {} }]],
    [{ a: null }, {}, [{ path: "/a", from: null }]],
    ["x", { a: 1 }, [{ path: "", from: "x", to: { a: 1 } }]],
  ])("lists the changes from %j to %j", (from, to, changes) => {
    expect(jsonDiff(from, to)).toEqual(changes);
  });
});
