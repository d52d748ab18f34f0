/** Converts TypeBox's validation errors to readable messages, which name the field and contain no regular expressions. */
import type { TSchema } from "typebox";
import type { FieldError } from "../../util/errors/errors.ts";
import { excerpt } from "../../util/values/excerpt.ts";
import { getField } from "../../util/values/get-field.ts";
import { FORMATS } from "./formats.ts";

export interface RawError {
  keyword: string;
  schemaPath: string;
  instancePath: string;
  message: string;
  params: object;
}

/** The maximum number of validation errors in one response. */
export const MAX_ERRORS = 20;
/**
 * The length at which a field's path is truncated in an error, because a client can send unknown fields with very long
 * names.
 */
const MAX_PATH_LENGTH = 200;
/** The maximum number of allowed values that an error message lists. */
const MAX_LISTED_VALUES = 20;

export function toFieldErrors(
  schema: TSchema,
  value: unknown,
  errors: readonly RawError[],
): FieldError[] {
  // TypeBox reports an unknown field twice: by its name, and with the keyword "boolean". The second report is dropped.
  const relevantErrors = errors.filter(({ keyword }) => keyword !== "boolean");
  return dropNullBranchErrors(relevantErrors.length > 0 ? relevantErrors : errors)
    .flatMap((error) => describeError(schema, value, error))
    .slice(0, MAX_ERRORS)
    .map(({ path, message }) => ({ path: excerpt(path, MAX_PATH_LENGTH), message }));
}

/**
 * Simplifies the errors of a nullable field. For `string | null`, the errors of both alternatives become one error,
 * "must be string or null".
 */
function dropNullBranchErrors(errors: readonly RawError[]): RawError[] {
  const isNullBranchError = ({ keyword, params }: RawError) =>
    keyword === "type" && getField(params, "type") === "null";
  const nullablePaths = errors
    .filter(isNullBranchError)
    .map(({ schemaPath }) => schemaPath.replace(/\/anyOf\/\d+$/, ""));
  const findNullablePath = (error: RawError): string | undefined =>
    nullablePaths.find(
      (path) =>
        error.schemaPath === path || error.schemaPath.startsWith(`${path}/anyOf/`),
    );
  return errors.flatMap((error) => {
    const nullablePath = findNullablePath(error);
    if (nullablePath === undefined) return [error];
    if (isNullBranchError(error) || error.schemaPath === nullablePath) return [];
    const isTypeError =
      error.keyword === "type" &&
      error.schemaPath.replace(/\/anyOf\/\d+$/, "") === nullablePath;
    return [isTypeError ? { ...error, message: `${error.message} or null` } : error];
  });
}

/**
 * Converts one error of TypeBox. For a missing or unknown property, the path names that property instead of its parent
 * object.
 */
function describeError(schema: TSchema, value: unknown, error: RawError): FieldError[] {
  const { instancePath, keyword } = error;
  const params = error.params as {
    requiredProperties?: string[];
    additionalProperties?: string[];
    format?: string;
    allowedValues?: unknown[];
  };
  if (params.allowedValues)
    return [{ path: instancePath, message: formatEnumMessage(params.allowedValues) }];
  if (keyword === "format")
    return [
      {
        path: instancePath,
        message: findFormatMessage(params.format, readPointer(value, instancePath)),
      },
    ];
  if (keyword === "pattern")
    return [
      {
        path: instancePath,
        message: findPatternMessage(readPointer(schema, error.schemaPath)),
      },
    ];
  const names = params.requiredProperties ?? params.additionalProperties;
  if (!names) return [{ path: instancePath, message: error.message }];
  const message = params.requiredProperties ? "is required" : "is not a known field";
  return names.map((name) => ({ path: `${instancePath}/${name}`, message }));
}

function formatEnumMessage(values: readonly unknown[]): string {
  const listedValues = values.slice(0, MAX_LISTED_VALUES).map(String).join(", ");
  const omittedCount = values.length - MAX_LISTED_VALUES;
  return `must be one of ${listedValues}${omittedCount > 0 ? ` and ${omittedCount} more` : ""}`;
}

const GENERIC_MESSAGE = "has an invalid format";
const findFormatMessage = (format: string | undefined, text: unknown): string =>
  FORMATS[format ?? ""]?.fault(String(text)) ?? GENERIC_MESSAGE;
/**
 * Returns the message for a string that does not match its `pattern`: the schema's `errorMessage`, or else a generic
 * message.
 */
const findPatternMessage = (schema: unknown): string =>
  String(getField(schema, "errorMessage") ?? GENERIC_MESSAGE);

/** Reads the value at a JSON pointer. */
const readPointer = (root: unknown, pointer: string): unknown =>
  pointer
    .split("/")
    .slice(1)
    .map((step) => step.replaceAll("~1", "/").replaceAll("~0", "~"))
    .reduce(getField, root);
