/** Makes deep copies of buffered writes, and of values that the library passes to application code. */
import { isPlainObject } from "../util/values/checkpoint.ts";
import { getField } from "../util/values/get-field.ts";

const IMMUTABLE_BSON_TYPES: readonly unknown[] = [
  "ObjectId",
  "Decimal128",
  "Long",
  "Int32",
  "Double",
];
const MAX_DEPTH = 32;

/**
 * Returns a deep copy, so that later changes to the original don't affect it. Instances of classes other than Date,
 * Buffer, Set and Map, such as ObjectIds, are not copied.
 */
export function deepCopy(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(deepCopy);
  if (value instanceof Date) return new Date(value.getTime());
  if (!isPlainObject(value)) return copyContainer(value);
  const copy: Record<string, unknown> = { ...value };
  for (const key in copy) {
    const member = copy[key];
    if (typeof member === "object") copy[key] = deepCopy(member);
  }
  return copy;
}

function copyContainer(value: object): unknown {
  if (Buffer.isBuffer(value)) return Buffer.from(value);
  if (value.constructor === Set)
    return new Set([...(value as Set<unknown>)].map(deepCopy));
  return value.constructor === Map
    ? new Map(
        [...(value as Map<unknown, unknown>)].map(([key, item]) => [key, deepCopy(item)]),
      )
    : value;
}

/**
 * Whether the value consists only of plain data, dates and immutable BSON values, so that `deepCopy` protects it from
 * later changes. It is false for a Buffer, and for instances of other classes.
 */
export function isCopyable(value: unknown, depth = 0): boolean {
  if (typeof value !== "object" || value === null) return typeof value !== "function";
  if (!Array.isArray(value) && !isPlainObject(value))
    return (
      value instanceof Date || IMMUTABLE_BSON_TYPES.includes(getField(value, "_bsontype"))
    );
  return (
    depth < MAX_DEPTH && Object.values(value).every((item) => isCopyable(item, depth + 1))
  );
}
