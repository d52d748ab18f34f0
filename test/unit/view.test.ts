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

describe("a view", () => {
  it("has the id and each stored field that its schema names, with times as texts, and no other field", () => {
    const view = viewOf(ThingSchema);
    expect(view({ ...thing, steps: [{ at, by: null }] })).toEqual({
      ...expectedView,
      steps: [{ at: time, by: null }],
    });
  });

  it("takes what is not stored as it is shown from the rest, which may need more than the document", () => {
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

  it("does not compile without a field that is neither stored nor worked out", () => {
    // @ts-expect-error: `steps` is missing
    viewOf(ThingSchema, (_: typeof thing) => ({}));
    // @ts-expect-error: `steps` is missing
    expect(viewOf(ThingSchema)(thing)).not.toHaveProperty("steps.0");
  });

  it("keeps an empty text, a zero and a false of the rest", () => {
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
