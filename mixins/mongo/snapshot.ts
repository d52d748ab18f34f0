/** Copies of what a transaction sends later, and of what a program is handed. */
import { isPlainObject } from "../util/values/checkpoint.ts";
import { getField } from "../util/values/part-of.ts";

const IMMUTABLE: readonly unknown[] = [
  "ObjectId",
  "Decimal128",
  "Long",
  "Int32",
  "Double",
];
const MAX_DEPTH = 32;

/**
 * Makes a deep copy, because the caller may change its objects before they are sent. Instances of classes other than Date,
 * Buffer, Set and Map, such as ids, are not copied.
 */
export function snapshot(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(snapshot);
  if (value instanceof Date) return new Date(value.getTime());
  if (!isPlainObject(value)) return copyContainer(value);
  const copy: Record<string, unknown> = { ...value };
  for (const key in copy) {
    const member = copy[key];
    if (typeof member === "object") copy[key] = snapshot(member);
  }
  return copy;
}

function copyContainer(value: object): unknown {
  if (Buffer.isBuffer(value)) return Buffer.from(value);
  if (value.constructor === Set)
    return new Set([...(value as Set<unknown>)].map(snapshot));
  return value.constructor === Map
    ? new Map(
        [...(value as Map<unknown, unknown>)].map(([key, one]) => [key, snapshot(one)]),
      )
    : value;
}

/**
 * Whether the value consists only of plain data, dates and immutable BSON values, so that no later change can reach its snapshot.
 * A Buffer or an instance of another class does not count, because it can change.
 */
export function isCopyable(value: unknown, depth = 0): boolean {
  if (typeof value !== "object" || value === null) return typeof value !== "function";
  if (!Array.isArray(value) && !isPlainObject(value))
    return value instanceof Date || IMMUTABLE.includes(getField(value, "_bsontype"));
  return (
    depth < MAX_DEPTH && Object.values(value).every((one) => isCopyable(one, depth + 1))
  );
}
