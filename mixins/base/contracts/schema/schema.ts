/** Validation functions compiled from TypeBox schemas. Their errors name the field. */
import type { TSchema } from "typebox";
import { Compile } from "typebox/compile";
import type { FieldError } from "../../util/errors/errors.ts";
import { InvalidInputError } from "../../util/errors/errors.ts";
import { compileDecode, type Decode } from "./decode.ts";
import { toFieldErrors } from "./schema-errors.ts";
import { compileSizeCheck, type SizeCheck } from "./sizes.ts";

/** Returns the errors of a value. An empty list means that it is valid. */
export type Check = (value: unknown) => FieldError[];

/**
 * Returns a function that compiles the schema at its first call. This saves time, because a node has hundreds of
 * schemas but uses few of them.
 */
export function compileLazily(schema: TSchema): () => ReturnType<typeof Compile> {
  let validator: ReturnType<typeof Compile> | undefined;
  return () => {
    validator ??= Compile(schema);
    return validator;
  };
}

/**
 * Returns a function that validates a value against the schema. Unlike `compileValidator`, it does not normalise
 * strings such as UUIDs first.
 */
export function compileCheck(schema: TSchema): Check {
  const validate = compileValidationPipeline(schema, () => (value) => value);
  return (value) => validate(value).errors;
}

export type ValidationResult = { errors: FieldError[]; value: unknown };

/**
 * Returns a function that validates external input. It first normalises strings by their format, for example UUIDs to
 * lower case.
 */
export function compileValidator(schema: TSchema): (value: unknown) => ValidationResult {
  return compileValidationPipeline(schema, compileDecode);
}

/**
 * Returns a function that checks a value's size, normalises it and validates it. The size comes first, so that the
 * slower steps never get an oversized value.
 */
function compileValidationPipeline(
  schema: TSchema,
  createDecoder: (schema: TSchema) => Decode,
): (value: unknown) => ValidationResult {
  const validator = compileLazily(schema);
  let checkSize: SizeCheck | undefined;
  let decode: Decode | undefined;
  return (input) => {
    checkSize ??= compileSizeCheck(schema);
    const sizeError = checkSize(input);
    if (sizeError) return { value: input, errors: [sizeError] };
    decode ??= createDecoder(schema);
    const value = decode(input);
    if (validator().Check(value)) return { value, errors: [] };
    return { value, errors: toFieldErrors(schema, value, validator().Errors(value)) };
  };
}

/** Creates the error for invalid input. Its message names the first of these errors, and `data.errors` has the list. */
export const invalidInput = (errors: ValidationResult["errors"]): Error =>
  new InvalidInputError(
    `The input is invalid: ${errors[0]?.path || "/"} ${errors[0]?.message}.`,
    { errors },
  );
