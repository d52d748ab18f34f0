/** Validation functions compiled from TypeBox schemas. Their errors name the field. */
import type { TSchema } from "typebox";
import { Compile } from "typebox/compile";
import type { FieldError } from "../../util/errors/errors.ts";
import { InvalidInputError } from "../../util/errors/errors.ts";
import { compileDecode, type Decode } from "./decode.ts";
import { fieldErrorsOf } from "./schema-errors.ts";
import { compileMeasure, type Measure } from "./sizes.ts";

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

/** Compiles a schema at the first call. Values must already be in canonical form (`compileValidator`). */
export function compileCheck(schema: TSchema): Check {
  const open = compileSteps(schema, () => (value) => value);
  return (value) => open(value).errors;
}

export type Validated = { errors: FieldError[]; value: unknown };

/** For external values: converts texts to their canonical form and validates them. */
export function compileValidator(schema: TSchema): (value: unknown) => Validated {
  return compileSteps(schema, compileDecode);
}

/** Sizes come first, so that the other steps never work on a value that is too large. */
function compileSteps(
  schema: TSchema,
  decodeOf: (schema: TSchema) => Decode,
): (value: unknown) => Validated {
  const validator = compileLater(schema);
  let measure: Measure | undefined;
  let decode: Decode | undefined;
  return (sent) => {
    measure ??= compileMeasure(schema);
    const tooLarge = measure(sent);
    if (tooLarge) return { value: sent, errors: [tooLarge] };
    decode ??= decodeOf(schema);
    const value = decode(sent);
    if (validator().Check(value)) return { value, errors: [] };
    return { value, errors: fieldErrorsOf(schema, value, validator().Errors(value)) };
  };
}

/** The error that names every invalid field. */
export const invalidInput = (errors: Validated["errors"]): Error =>
  new InvalidInputError(
    `The input is invalid: ${errors[0]?.path || "/"} ${errors[0]?.message}.`,
    { errors },
  );
