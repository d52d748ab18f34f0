/** Validation functions compiled from TypeBox schemas. Their errors name the field. */
import type { TSchema } from "typebox";
import { Compile } from "typebox/compile";
import { compileDecode, type Decode } from "./decode.ts";
import type { FieldError } from "./errors.ts";
import { InvalidInputError } from "./errors.ts";
import { fieldErrorsOf } from "./schema-errors.ts";

/** Returns the errors of a value. An empty list means that it is valid. */
export type Check = (value: unknown) => FieldError[];

/** Compiles on first use. A node with all services has hundreds of schemas, but uses few of them. */
export function compileLater(schema: TSchema): () => ReturnType<typeof Compile> {
  let validator: ReturnType<typeof Compile> | undefined;
  return () => {
    validator ??= Compile(schema);
    return validator;
  };
}

/** Compiles a schema at the first call. Values must already be in canonical form (`compileDoor`). */
export function compileCheck(schema: TSchema): Check {
  const validator = compileLater(schema);
  return (value) => {
    if (validator().Check(value)) return [];
    return fieldErrorsOf(schema, value, validator().Errors(value));
  };
}

export type Opened = { errors: FieldError[]; value: unknown };

/** For external values: converts texts to their canonical form and validates them. */
export function compileDoor(schema: TSchema): (value: unknown) => Opened {
  const check = compileCheck(schema);
  let decode: Decode | undefined;
  return (sent) => {
    decode ??= compileDecode(schema);
    const value = decode(sent);
    return { value, errors: check(value) };
  };
}

/** The error that names every invalid field. */
export const invalidInput = (errors: Opened["errors"]): Error =>
  new InvalidInputError(
    `The input is invalid: ${errors[0]?.path || "/"} ${errors[0]?.message}.`,
    { errors },
  );
