/** Converts validation errors to sentences without regular expressions. */
import type { TSchema } from "typebox";
import type { FieldError } from "../../util/errors/errors.ts";
import { excerpt } from "../../util/values/excerpt.ts";
import { partOf } from "../../util/values/part-of.ts";
import { FORMATS } from "./formats.ts";

export interface RawError {
  keyword: string;
  schemaPath: string;
  instancePath: string;
  message: string;
  params: object;
}

/** Maximum number of errors in a response. */
export const MAX_ERRORS = 20;
/** The sender chooses the names of unknown fields. */
const MAX_PATH = 200;
/** Maximum number of legal values in an error. */
const MAX_VALUES = 20;

export function fieldErrorsOf(
  schema: TSchema,
  value: unknown,
  errors: readonly RawError[],
): FieldError[] {
  // An unknown field is reported twice: by name, and as a violation of a "boolean" schema.
  const telling = errors.filter(({ keyword }) => keyword !== "boolean");
  return withoutNull(telling.length > 0 ? telling : errors)
    .flatMap((error) => fieldErrors(schema, value, error))
    .slice(0, MAX_ERRORS)
    .map(({ path, message }) => ({ path: excerpt(path, MAX_PATH), message }));
}

/** For `X | null`, only the errors of X are useful. */
function withoutNull(errors: readonly RawError[]): RawError[] {
  const isNull = ({ keyword, params }: RawError) =>
    keyword === "type" && partOf(params, "type") === "null";
  const nullables = errors
    .filter(isNull)
    .map(({ schemaPath }) => schemaPath.replace(/\/anyOf\/\d+$/, ""));
  const choiceOf = (error: RawError): string | undefined =>
    nullables.find(
      (path) =>
        error.schemaPath === path || error.schemaPath.startsWith(`${path}/anyOf/`),
    );
  return errors.flatMap((error) => {
    const choice = choiceOf(error);
    if (choice === undefined) return [error];
    if (isNull(error) || error.schemaPath === choice) return [];
    const orNull =
      error.keyword === "type" &&
      error.schemaPath.replace(/\/anyOf\/\d+$/, "") === choice;
    return [orNull ? { ...error, message: `${error.message} or null` } : error];
  });
}

/** Reports a missing or unknown property itself instead of its parent. */
function fieldErrors(schema: TSchema, value: unknown, error: RawError): FieldError[] {
  const { instancePath, keyword } = error;
  const params = error.params as {
    requiredProperties?: string[];
    additionalProperties?: string[];
    format?: string;
    allowedValues?: unknown[];
  };
  if (params.allowedValues)
    return [{ path: instancePath, message: enumFault(params.allowedValues) }];
  if (keyword === "format")
    return [
      {
        path: instancePath,
        message: formatFault(params.format, at(value, instancePath)),
      },
    ];
  if (keyword === "pattern")
    return [{ path: instancePath, message: patternFault(at(schema, error.schemaPath)) }];
  const names = params.requiredProperties ?? params.additionalProperties;
  if (!names) return [{ path: instancePath, message: error.message }];
  const message = params.requiredProperties ? "is required" : "is not a known field";
  return names.map((name) => ({ path: `${instancePath}/${name}`, message }));
}

function enumFault(values: readonly unknown[]): string {
  const shown = values.slice(0, MAX_VALUES).map(String).join(", ");
  const more = values.length - MAX_VALUES;
  return `must be one of ${shown}${more > 0 ? ` and ${more} more` : ""}`;
}

const VAGUE = "has an invalid format";
const formatFault = (format: string | undefined, text: unknown): string =>
  FORMATS[format ?? ""]?.fault(String(text)) ?? VAGUE;
/** The message declared with the pattern (`patterned` in fields.ts). */
const patternFault = (schema: unknown): string =>
  String(partOf(schema, "errorMessage") ?? VAGUE);

/** Reads the value at a JSON pointer. */
const at = (root: unknown, pointer: string): unknown =>
  pointer
    .split("/")
    .slice(1)
    .map((step) => step.replaceAll("~1", "/").replaceAll("~0", "~"))
    .reduce(partOf, root);
