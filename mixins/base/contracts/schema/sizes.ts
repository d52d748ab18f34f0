/**
 * Rejects an array or string that is too large for its schema, without inspecting its content. This runs before the
 * validation, because normalising such a value and listing its errors can take quadratic time.
 */
import type { TSchema } from "typebox";
import type { FieldError } from "../../util/errors/errors.ts";
import { getField } from "../../util/values/get-field.ts";

/** Returns an error for the first array or string in the value that is too large, or undefined if there is none. */
export type SizeCheck = (value: unknown) => FieldError | undefined;

interface SchemaNode {
  maxItems?: number;
  maxLength?: number;
  items?: TSchema;
  properties?: Record<string, TSchema>;
  anyOf?: TSchema[];
}

const noLimit: SizeCheck = () => undefined;

export function compileSizeCheck(schema: TSchema): SizeCheck {
  const { maxItems, maxLength, items, properties = {}, anyOf } = schema as SchemaNode;
  return combineChecks([
    maxItems === undefined ? noLimit : limitItemCount(maxItems),
    maxLength === undefined ? noLimit : limitLength(maxLength),
    items ? checkItems(compileSizeCheck(items)) : noLimit,
    ...Object.entries(properties).map(([name, propertySchema]) =>
      checkField(name, compileSizeCheck(propertySchema)),
    ),
    anyOf ? checkUnion(anyOf) : noLimit,
  ]);
}

function combineChecks(allChecks: readonly SizeCheck[]): SizeCheck {
  const checks = allChecks.filter((check) => check !== noLimit);
  if (checks.length < 2) return checks[0] ?? noLimit;
  return (value) => {
    for (const check of checks) {
      const error = check(value);
      if (error) return error;
    }
    return undefined;
  };
}

const limitItemCount =
  (maxItems: number): SizeCheck =>
  (value) =>
    Array.isArray(value) && value.length > maxItems
      ? { path: "", message: `must not have more than ${maxItems} items` }
      : undefined;

/**
 * Rejects only strings that are far longer than `maxLength`. The exact limit applies after normalisation, which can
 * shorten a string by trimming it or by combining Unicode characters.
 */
function limitLength(maxLength: number): SizeCheck {
  const maxRawLength = 4 * maxLength + 1_000;
  return (value) =>
    typeof value === "string" && value.length > maxRawLength
      ? { path: "", message: `must not have more than ${maxLength} characters` }
      : undefined;
}

const prefixPath = (
  segment: string | number,
  { path, message }: FieldError,
): FieldError => ({
  path: `/${segment}${path}`,
  message,
});

function checkField(name: string, check: SizeCheck): SizeCheck {
  if (check === noLimit) return noLimit;
  return (value) => {
    const error = check(getField(value, name));
    return error && prefixPath(name, error);
  };
}

function checkItems(check: SizeCheck): SizeCheck {
  if (check === noLimit) return noLimit;
  return (value) => {
    if (!Array.isArray(value)) return undefined;
    for (const [index, item] of value.entries()) {
      const error = check(item);
      if (error) return prefixPath(index, error);
    }
    return undefined;
  };
}

const SMALL_TYPES: readonly unknown[] = ["null", "boolean", "integer", "number"];
const canBeLarge = (schema: TSchema): boolean =>
  !SMALL_TYPES.includes(getField(schema, "type")) &&
  !("enum" in schema || "const" in schema);

/** Returns the size check for a union. A value is too large only if it exceeds the limit of every alternative. */
function checkUnion(anyOf: readonly TSchema[]): SizeCheck {
  const checks = anyOf.filter(canBeLarge).map(compileSizeCheck);
  if (checks.includes(noLimit)) return noLimit;
  return (value) => {
    const errors = checks.map((check) => check(value));
    return errors.includes(undefined) ? undefined : errors[0];
  };
}
