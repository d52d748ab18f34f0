/** Tests accepting event envelopes from external producers. */
import { describe, expect, it } from "@jest/globals";
import { decode, parseEnvelopeFields } from "#backbone/operations";
import { defineContract, event } from "#shared/contract";
import { createRegistry } from "#shared/domain/registry";
import { Id } from "#shared/fields";
import { createForeignEventFilter } from "../../../mixins/consumer/foreign-events.ts";
import { decideEdit } from "../../../mixins/dead-letters/edit.ts";

const registry = createRegistry([
  defineContract({
    service: "things",
    summary: "",
    events: { "thing.created": event({ buildingId: Id }) },
    consumes: ["*.created", "named.created"],
    actions: {},
  }),
]);
const GUID = "0F8FAD5B-D9CB-F011-0165-70867728950E";
const buildingId = "0198c0de-0000-7000-8000-00000000000a";
const envelope = {
  eventId: GUID,
  version: "v1",
  eventType: "thing.created",
  timestamp: "2026-03-01T12:00:00Z",
  payload: { buildingId },
};
const encode = (fields: object = {}, prefix = "") =>
  Buffer.from(prefix + JSON.stringify({ ...envelope, ...fields }));
const read = (content: Buffer, meta = {}) => {
  const decoded = decode(
    content,
    meta,
    registry,
    createForeignEventFilter("things", registry),
  );
  return decoded.ok ? decoded.event : decoded.refusal.code;
};

describe("envelopes from external producers", () => {
  it("accepts a byte order mark and a GUID without version bits, also in a dead letter", () => {
    const content = encode({}, "\ufeff");
    expect(read(content)).toMatchObject({ eventId: GUID.toLowerCase() });
    expect(parseEnvelopeFields(content).eventId).toBe(GUID.toLowerCase());
  });

  it.each([
    ["2026-03-01T12:00:00.1234567+00:00", "2026-03-01T12:00:00.123Z"],
    ["2026-03-01T12:00:00.5", "2026-03-01T12:00:00.500Z"],
    ["2026-03-01 13:00:00+01", "2026-03-01T12:00:00.000Z"],
    ["2026-03-01T06:30:00-0530", "2026-03-01T12:00:00.000Z"],
    ["2026-03-01T13:00+01:00[Europe/Berlin]", "2026-03-01T12:00:00.000Z"],
    ["2026-03-01", "2026-03-01T00:00:00.000Z"],
  ])("reads the timestamp %s as %s", (timestamp, expected) => {
    expect(read(encode({ timestamp }))).toMatchObject({ timestamp: new Date(expected) });
  });

  it.each([
    "1",
    "2026",
    "March 1",
    "03/01/2026",
    "2026-02-30T12:00:00Z",
    "2026-03-01T25:00:00Z",
    1,
  ])("rejects the timestamp %p", (timestamp) => {
    expect(read(encode({ timestamp }))).toBe("NO_ENVELOPE");
  });
});

describe("event types without a contract", () => {
  it("accepts the event without validation if the consumer subscribes to it with a wildcard", () => {
    const parcel = { eventType: "parcel.created", version: "v7", payload: { any: 1 } };
    expect(read(encode(parcel), { producer: "parcels" })).toMatchObject(parcel);
  });

  it.each([
    ["no binding matches it", "parcel.lost", {}],
    ["the service names it", "named.created", {}],
    [
      "a newer release of our own service sent it",
      "part.created",
      { producer: "things" },
    ],
    ["it can't be a routing key", `${"x".repeat(300)}.created`, {}],
  ])("rejects the event as UNKNOWN_TYPE if %s", (_, eventType, meta) => {
    expect(read(encode({ eventType }), meta)).toBe("UNKNOWN_TYPE");
  });

  it("rejects an unknown version of a known type as UNKNOWN_VERSION", () => {
    expect(read(encode({ version: "v7" }))).toBe("UNKNOWN_VERSION");
  });
});

describe.each([
  ["payload", { payload: envelope.payload }],
  ["body", { body: envelope }],
])("editing the %s of a dead letter", (_, edit) => {
  const editWithBuilding = (oldBuildingId: string) =>
    decideEdit(encode({ payload: { buildingId: oldBuildingId } }), edit, registry);

  it.each(["rose-house", "", buildingId.toUpperCase()])(
    "can correct the malformed building id %p",
    (oldBuildingId) => {
      expect(editWithBuilding(oldBuildingId)).toMatchObject({
        tenant: { buildingId },
        eventId: GUID.toLowerCase(),
      });
    },
  );

  it("can't move the event to another building", () => {
    expect(() => editWithBuilding(GUID)).toThrow("The building can't be edited");
  });
});
