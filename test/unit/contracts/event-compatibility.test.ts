/** Tests the check for breaking changes in event schemas, and applies it to the product's events. */
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "@jest/globals";
import Type, { type TObject } from "typebox";
import {
  defineContract,
  type EventDef,
  event,
  olderVersion,
  versionedEvent,
} from "#shared/contract";
import {
  findEventBreaks,
  findUnreleasedVersions,
  type ReleasedEvent,
  toReleasedEvents,
} from "../../../scripts/released/compatibility.ts";
import { contracts } from "../../../services/contracts.ts";

const release = (def: EventDef, service = "tickets"): ReleasedEvent[] =>
  toReleasedEvents([
    defineContract({
      service,
      summary: "",
      events: { "ticket.created": def },
      consumes: [],
      actions: {},
    }),
  ]);
const schema = {
  ticketId: Type.String({ format: "uuid" }),
  priority: Type.Union([Type.Literal("low"), Type.Literal("high")]),
  note: Type.Optional(Type.String({ maxLength: 10 })),
  subject: Type.Object({ type: Type.String(), id: Type.String() }),
  tags: Type.Array(Type.String()),
  dueAt: Type.Union([Type.String(), Type.Null()]),
};
const previousRelease = release(event(schema));
const findBreaks = (changedSchema: TObject) =>
  findEventBreaks(
    previousRelease,
    release({ current: "v1", versions: { v1: { schema: changedSchema } } }),
  ).map(({ path, reason }) => `${path} ${reason}`);
const { note: _note, ...withoutNote } = schema;

describe("breaking changes to an event", () => {
  it.each<[string, TObject, string]>([
    [
      "a required field is added",
      Type.Object({ ...schema, dueOn: Type.String() }),
      "/dueOn a required field was added",
    ],
    [
      "a field becomes required",
      Type.Object({ ...schema, note: Type.String({ maxLength: 10 }) }),
      "/note the field became required",
    ],
    [
      "a field is no longer required",
      Type.Object({
        ...schema,
        ticketId: Type.Optional(Type.String({ format: "uuid" })),
      }),
      "/ticketId the field is no longer required",
    ],
    ["a field is removed", Type.Object(withoutNote), "/note the field was removed"],
    [
      "a type changes",
      Type.Object({ ...schema, ticketId: Type.Integer() }),
      '/ticketId type changed from "string" to "integer"',
    ],
    [
      "a limit is tightened",
      Type.Object({ ...schema, note: Type.Optional(Type.String({ maxLength: 5 })) }),
      "/note maxLength changed from 10 to 5",
    ],
    [
      "a format is added",
      Type.Object({ ...schema, tags: Type.Array(Type.String({ format: "email" })) }),
      '/tags/* format changed from none to "email"',
    ],
    [
      "a choice is removed",
      Type.Object({ ...schema, priority: Type.Union([Type.Literal("low")]) }),
      '/priority narrowed: "high" is no longer allowed',
    ],
    [
      "a choice is added",
      Type.Object({
        ...schema,
        priority: Type.Union([...schema.priority.anyOf, Type.Literal("top")]),
      }),
      '/priority widened: nodes of the previous release refuse "top"',
    ],
    [
      "null is no longer allowed",
      Type.Object({ ...schema, dueAt: Type.String() }),
      "/dueAt its list of choices was removed",
    ],
    [
      "a nested field is removed",
      Type.Object({ ...schema, subject: Type.Object({ type: Type.String() }) }),
      "/subject/id the field was removed",
    ],
    [
      "it closes",
      Type.Object(schema, { additionalProperties: false }),
      " additionalProperties changed from none to false",
    ],
  ])("reports the change: %s", (_, now, expected) => {
    expect(findBreaks(now)).toContain(expected);
  });

  it("reports a removed event, a removed version and a changed owner", () => {
    expect(findEventBreaks(previousRelease, [])).toEqual([
      {
        eventType: "ticket.created",
        version: "",
        path: "",
        reason: "the event was removed",
      },
    ]);
    const withTwoVersions = release(
      versionedEvent([olderVersion(schema, (payload) => payload)], schema),
    );
    expect(findEventBreaks(withTwoVersions, previousRelease)).toEqual([
      {
        eventType: "ticket.created",
        version: "v2",
        path: "",
        reason: "the version was removed",
      },
    ]);
    expect(
      findEventBreaks(previousRelease, release(event(schema), "other"))[0]?.reason,
    ).toBe("its owner changed from tickets to other");
  });
});

describe("compatible changes to an event", () => {
  it.each<[string, TObject]>([
    ["nothing changes", Type.Object(schema)],
    [
      "an optional field is added",
      Type.Object({
        ...schema,
        extra: Type.Optional(Type.String()),
        subject: Type.Object({
          ...schema.subject.properties,
          name: Type.Optional(Type.String()),
        }),
      }),
    ],
    [
      "only words change",
      Type.Object(
        {
          ...schema,
          note: Type.Optional(
            Type.String({ maxLength: 10, description: "What was said." }),
          ),
        },
        { description: "new" },
      ),
    ],
    [
      "choices change their order",
      Type.Object({
        ...schema,
        priority: Type.Union([Type.Literal("high"), Type.Literal("low")]),
      }),
    ],
  ])("reports nothing if %s", (_, now) => {
    expect(findBreaks(now)).toEqual([]);
  });

  it("accepts an incompatible schema as a new version", () => {
    const now = release(
      versionedEvent([olderVersion(schema, (payload) => payload)], {
        dueOn: Type.String(),
      }),
    );
    expect(findEventBreaks(previousRelease, now)).toEqual([]);
    expect(findUnreleasedVersions(previousRelease, now)).toEqual(["ticket.created v2"]);
  });
});

describe("the product's contracts", () => {
  const folder = new URL("../../released/events/", import.meta.url);
  const released = readdirSync(folder).map(
    (name) => JSON.parse(readFileSync(new URL(name, folder), "utf8")) as ReleasedEvent,
  );

  it("no released event has a breaking change (otherwise add a version with an upcaster)", () => {
    expect(findEventBreaks(released, toReleasedEvents(contracts))).toEqual([]);
  });

  it("every event version is recorded as released (otherwise run npm run contracts:release)", () => {
    expect(findUnreleasedVersions(released, toReleasedEvents(contracts))).toEqual([]);
  });
});
