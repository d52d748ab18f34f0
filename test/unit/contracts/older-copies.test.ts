/** Tests the erasure of personal data from the stored copies of an event's older versions. */
import { expect, it } from "@jest/globals";
import { backbone } from "#backbone";
import {
  blankBody,
  findStoredPersonIds,
  isPersonalPath,
} from "../../../mixins/base/contracts/personal.ts";
import { createRegistry } from "../../../mixins/base/contracts/registry.ts";
import { decideEdit } from "../../../mixins/dead-letters/edit.ts";
import { olderVersion, Type, versionedEvent } from "../../../mixins/entries/contracts.ts";

const text = Type.String();
const v1 = olderVersion({ ownerId: text, guestName: text, gate: text }, (payload) => {
  if (payload.gate === "broken") throw new Error("No such gate.");
  return { ...payload, hostId: payload.ownerId, visitorName: payload.guestName };
});
const def = versionedEvent(
  [v1],
  { hostId: text, visitorName: text, gate: text },
  { personal: { of: "hostId", blank: { visitorName: "" } } },
);
const eventType = "visitor.announced";
const registry = createRegistry([
  { service: "visitors", events: { [eventType]: def }, consumes: [] },
]);
const old = { ownerId: "ana", guestName: "Olga", gate: "north" };
const blanked = { hostId: "ana", visitorName: "", gate: "north" };

it.each([
  ["the current version", "v2", { ...blanked, visitorName: "Nora" }, "v2", blanked],
  ["an older version whose fields were renamed", "v1", old, "v2", blanked],
  [
    "a copy whose converter throws",
    "v1",
    { ...old, gate: "broken" },
    "v1",
    { ownerId: "ana", visitorName: "", gate: "broken" },
  ],
  [
    "an invalid copy",
    "v1",
    { ...old, gate: 7 },
    "v1",
    { ownerId: "ana", visitorName: "", gate: 7 },
  ],
  [
    "an unknown version",
    "v3",
    { userId: "ana", name: "Olga" },
    "v3",
    { userId: "ana", visitorName: "" },
  ],
])(
  "%s is found by the person's id, and loses the name",
  (_, version, payload, newVersion, newPayload) => {
    expect(findStoredPersonIds(registry.event(eventType), { version, payload })).toEqual([
      "ana",
    ]);
    const body = blankBody(JSON.stringify({ eventType, version, payload }), registry);
    expect(JSON.parse(body)).toEqual({
      eventType,
      version: newVersion,
      payload: newPayload,
    });
    expect(blankBody(body, registry)).toBe(body);
  },
);

it("the audit log of an edit hides a field that the current version lacks, but shows the others", () => {
  const paths = [
    "/payload/guestName",
    "/payload/visitorName",
    "/payload/gate",
    "/version",
  ];
  expect(paths.map((path) => isPersonalPath(path, def))).toEqual([
    true,
    true,
    false,
    false,
  ]);
});

it.each([
  { personal: { of: "hostId", blank: { guestName: "" } } },
  { personal: { of: "ownerId", blank: {} } },
  { personal: { of: "hostId", alsoOf: ["ownerId"], blank: {} } },
  { erases: "ownerId" },
])("a contract that names a field of an older version is rejected: %j", (options) => {
  const events = { [eventType]: { ...def, ...options } };
  const contracts = [{ service: "visitors", events, consumes: [] }];
  expect(() =>
    backbone({ mongoUrl: "mongodb://unused.invalid", amqpUrl: false, contracts }),
  ).toThrow(/replace (guestName|ownerId) with a top-level field of v2/);
});

it("an edit of an older version is rejected only if it adds a field that the converter overwrites", () => {
  const timestamp = "2030-03-01T09:00:00.000Z";
  const stored = {
    eventId: crypto.randomUUID(),
    eventType,
    version: "v1",
    timestamp,
    payload: old,
  };
  const edit = (change) =>
    decideEdit(Buffer.from(JSON.stringify(stored)), change, registry).body;
  expect(() => edit({ payload: { ...old, gate: "south", visitorName: "Nora" } })).toThrow(
    "ignores this edit of visitorName",
  );
  for (const change of [
    { payload: { ...old, guestName: "Nora" } },
    { payload: { ...old, note: "Nora" } },
    { body: { ...stored, version: "v2", payload: { ...blanked, visitorName: "Nora" } } },
  ])
    expect(edit(change)).toContain("Nora");
});
