/** Tests that responses are reduced to the fields that their schema declares. */
import { describe, expect, it } from "@jest/globals";
import Type from "typebox";
import { compileProjection } from "#shared/domain/projection";

const Item = Type.Object({
  id: Type.String(),
  tags: Type.Array(Type.Object({ name: Type.String() })),
  note: Type.Union([Type.Object({ text: Type.String() }), Type.Null()]),
});
const project = compileProjection(Item);

describe("response projection", () => {
  it("removes undeclared fields at every depth", () => {
    const value = {
      id: "1",
      secret: 1,
      tags: [{ name: "a", secret: 1 }],
      note: { text: "x", secret: 1 },
    };
    expect(project(value)).toEqual({
      id: "1",
      tags: [{ name: "a" }],
      note: { text: "x" },
    });
  });

  it("does not mutate its input", () => {
    const value = Object.freeze({
      id: "1",
      secret: 1,
      tags: Object.freeze([Object.freeze({ name: "a", secret: 1 })]),
      note: null,
    });
    expect(project(value)).toEqual({ id: "1", tags: [{ name: "a" }], note: null });
    expect(value.secret).toBe(1);
  });

  it("uses the matching union member, or else the member that declares the most of the fields", () => {
    const projectUnion = compileProjection(
      Type.Union([
        Type.Object({ kind: Type.Literal("a"), a: Type.Integer() }),
        Type.Object({ kind: Type.Literal("b"), b: Type.Integer(), c: Type.Integer() }),
      ]),
    );
    expect(projectUnion({ kind: "b", a: 1, b: 2, c: 3 })).toEqual({
      kind: "b",
      b: 2,
      c: 3,
    });
    expect(projectUnion({ kind: "b", b: "wrong", c: 3, secret: 1 })).toEqual({
      kind: "b",
      b: "wrong",
      c: 3,
    });
    expect(projectUnion(null)).toBeNull();
  });

  it("leaves records, unknown values and dates unchanged", () => {
    const projectOpenFields = compileProjection(
      Type.Object({
        detail: Type.Record(Type.String(), Type.Unknown()),
        any: Type.Unknown(),
        at: Type.Unknown(),
      }),
    );
    const at = new Date();
    expect(projectOpenFields({ detail: { a: { b: 1 } }, any: [{ c: 1 }], at })).toEqual({
      detail: { a: { b: 1 } },
      any: [{ c: 1 }],
      at,
    });
    expect(project(undefined)).toBeUndefined();
  });
});
