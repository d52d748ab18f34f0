/** Tests views that map a stored document to its response schema, exposing only the declared fields. */
import { describe, expect, it } from "@jest/globals";
import Type from "typebox";
import { Id, nullable, resource, Time } from "#shared/fields";
import { viewOf } from "#shared/view";

const ThingSchema = Type.Object({
  ...resource,
  name: Type.String(),
  endedAt: nullable(Time),
  steps: Type.Array(Type.Object({ at: Time, by: nullable(Id) })),
});
const at = new Date("2026-01-02T03:04:05.678Z");
const time = "2026-01-02T03:04:05.678Z";
const thing = {
  _id: "t-1",
  version: 3,
  createdAt: at,
  updatedAt: at,
  name: "Lift",
  endedAt: null,
  secret: "hidden",
};
const expectedView = {
  id: "t-1",
  version: 3,
  createdAt: time,
  updatedAt: time,
  name: "Lift",
  endedAt: null,
};

describe("viewOf", () => {
  it("returns the id and the stored fields in the schema, with dates as strings, and no other field", () => {
    const view = viewOf(ThingSchema);
    expect(view({ ...thing, steps: [{ at, by: null }] })).toEqual({
      ...expectedView,
      steps: [{ at: time, by: null }],
    });
  });

  it("adds computed fields, which can use extra arguments and override stored fields", () => {
    const view = viewOf(
      ThingSchema,
      (doc: typeof thing & { step: Date }, by: string) => ({
        name: `${doc.name} by ${by}`,
        steps: [{ at: doc.step.toISOString(), by: null }],
      }),
    );
    expect(view({ ...thing, step: at }, "Zoe")).toEqual({
      ...expectedView,
      name: "Lift by Zoe",
      steps: [{ at: time, by: null }],
    });
  });

  it("a schema field that is neither stored nor computed is a compile error", () => {
    // @ts-expect-error: `steps` is missing
    viewOf(ThingSchema, (_: typeof thing) => ({}));
    // @ts-expect-error: `steps` is missing
    expect(viewOf(ThingSchema)(thing)).not.toHaveProperty("steps.0");
  });

  it("keeps computed values that are an empty string, zero or false", () => {
    const view = viewOf(
      Type.Object({ a: Type.String(), n: Type.Integer(), b: Type.Boolean() }),
      (_: { a: string }) => ({
        a: "",
        n: 0,
        b: false,
      }),
    );
    expect(view({ a: "stored" })).toEqual({ a: "", n: 0, b: false });
  });
});
