/**
 * Tests which schema changes break a client. "takes" means that the change breaks input, and "gives" that it breaks
 * output.
 */
import { expect, it } from "@jest/globals";
import Type, { type TSchema } from "typebox";
import { closed, Id, line, nullable, oneOf, Time } from "#shared/fields";
import { findSchemaBreaks } from "../../../scripts/released/schema-breaks.ts";
import { stripDocumentation } from "../../../scripts/released/surface.ts";

const text = Type.String();
const emptyObject = Type.Object({});
const titled = Type.Object({ title: text });
const maybeTitled = Type.Partial(titled);
const recordOf = (value: TSchema): TSchema => Type.Record(text, value);

it.each<[string, TSchema, TSchema, string[]]>([
  [
    "another description",
    titled,
    Type.Object({ title: Type.String({ description: "A" }) }),
    [],
  ],
  ["an extension", text, Type.String({ "x-hint": true }), []],
  ["a new optional field", emptyObject, maybeTitled, []],
  ["a new required field", emptyObject, titled, ["takes"]],
  ["a removed field", maybeTitled, emptyObject, ["takes", "gives"]],
  ["a field that becomes required", maybeTitled, titled, ["takes"]],
  ["a field that becomes optional", titled, maybeTitled, ["gives"]],
  ["refusing other fields", emptyObject, Type.Object({}, closed), ["takes"]],
  ["another type", text, Type.Boolean(), ["takes", "gives"]],
  ["fractions", Type.Integer(), Type.Number(), ["gives"]],
  ["another format", Id, Time, ["takes", "gives"]],
  ["a higher limit", line(40), line(80), []],
  ["a lower limit", line(80), line(40), ["takes"]],
  ["a first limit", text, Type.String({ minLength: 2 }), ["takes"]],
  ["a first pattern", text, Type.String({ pattern: "^a" }), ["takes"]],
  [
    "another default",
    Type.Integer({ default: 20 }),
    Type.Integer({ default: 50 }),
    ["takes"],
  ],
  ["a new choice", nullable(oneOf("a")), nullable(oneOf("a", "b")), []],
  ["a renamed choice", oneOf("a", "b"), oneOf("a", "c"), ["takes", "gives"]],
  ["choices instead of any text", text, oneOf("a"), ["takes"]],
  ["any text instead of choices", oneOf("a"), text, ["gives"]],
  ["allowing null", text, nullable(text), ["gives"]],
  ["allowing null beside choices", oneOf("a"), nullable(oneOf("a")), ["gives"]],
  ["refusing null", nullable(text), text, ["takes"]],
  [
    "a removed field of what may be null",
    nullable(titled),
    nullable(emptyObject),
    ["takes", "gives"],
  ],
  [
    "a removed field of items",
    Type.Array(titled),
    Type.Array(emptyObject),
    ["takes", "gives"],
  ],
  [
    "a removed field of a record's values",
    recordOf(titled),
    recordOf(emptyObject),
    ["takes", "gives"],
  ],
])(
  "detects whether a schema change breaks requests, responses or neither: %s",
  (_, oldSchema, newSchema, expectedDirections) => {
    const brokenDirections = (["takes", "gives"] as const).filter(
      (direction) =>
        findSchemaBreaks(
          direction,
          stripDocumentation(oldSchema),
          stripDocumentation(newSchema),
        ).length > 0,
    );
    expect(brokenDirections).toEqual(expectedDirections);
  },
);
