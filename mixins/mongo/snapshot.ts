/** Copies of what a transaction sends later. */
import { partOf } from "../util/values/part-of.ts";

const IMMUTABLE: readonly unknown[] = [
  "ObjectId",
  "Decimal128",
  "Long",
  "Int32",
  "Double",
];
const MAX_DEPTH = 32;

/** The caller may change its objects before they are sent. Instances of other classes, such as ids, are values. */
export function snapshot(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(snapshot);
  if (value instanceof Date) return new Date(value);
  if (!isPlain(value)) return value;
  const copy: Record<string, unknown> = { ...value };
  for (const key of Object.keys(copy)) copy[key] = snapshot(copy[key]);
  return copy;
}

/** Also for objects of another realm, whose `Object.prototype` is not ours. */
function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** Whether its snapshot shares nothing with it that can change, as a Buffer or an instance of a class can. */
export function isCopyable(value: unknown, depth = 0): boolean {
  if (typeof value !== "object" || value === null) return typeof value !== "function";
  if (!Array.isArray(value) && !isPlain(value))
    return value instanceof Date || IMMUTABLE.includes(partOf(value, "_bsontype"));
  return (
    depth < MAX_DEPTH && Object.values(value).every((one) => isCopyable(one, depth + 1))
  );
}
