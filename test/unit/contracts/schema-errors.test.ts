/** Tests the validation message for a value outside an enum. */
import { describe, expect, it } from "@jest/globals";
import Type, { type TSchema } from "typebox";
import { Errors } from "typebox/value";
import { nullable, oneOf } from "#shared/fields";
import { toFieldErrors } from "../../../mixins/base/contracts/schema/schema-errors.ts";

const messages = (schema: TSchema): string[] =>
  toFieldErrors(schema, "odd", Errors(schema, "odd")).map(({ message }) => message);

describe("a wrong enum value", () => {
  it("the error lists the allowed values", () => {
    const priority = oneOf("low", "high");
    expect(messages(priority)).toEqual(["must be one of low, high"]);
    expect(messages(nullable(priority))).toEqual(["must be one of low, high"]);
  });

  it("the error truncates a long list of allowed values", () => {
    expect(messages(Type.Enum([..."abcdefghijklmnopqrstuvwxyz"]))).toEqual([
      expect.stringMatching(/^must be one of a, b, .*, t and 6 more$/),
    ]);
  });
});
