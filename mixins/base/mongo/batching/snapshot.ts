/** Copies the values of a buffered write, so that MongoDB later gets them as they were at the call. */
import { isDate, isMap, isRegExp, isUint8Array } from "node:util/types";
import { BSON, type Document } from "mongodb";

const MUTABLE_BSON_TYPES: readonly unknown[] = ["Binary", "Code", "DBRef"];
/** This is deeper than MongoDB allows, so a value at this depth is probably circular. */
const MAX_DEPTH = 200;

const applyToBson = (value: Document | null | undefined): Document | null | undefined =>
  typeof value?.toBSON === "function" ? value.toBSON() : value;

/**
 * Returns a copy that BSON serialises exactly as it would serialise the value now. An instance of a class becomes a
 * plain object with its own fields, or with the result of its `toBSON`.
 * @throws BSONError if the value is circular
 */
export function snapshot(input: unknown, depth = 0): unknown {
  const value = applyToBson(input as Document);
  if (typeof value !== "object" || value === null || isRegExp(value)) return value;
  if (value._bsontype != null && !MUTABLE_BSON_TYPES.includes(value._bsontype))
    return value;
  if (value._bsontype != null || depth > MAX_DEPTH)
    return BSON.deserialize(BSON.serialize({ value }), {
      promoteValues: false,
      bsonRegExp: true,
    }).value;
  if (Array.isArray(value)) return value.map((item) => snapshot(item, depth + 1));
  if (isDate(value)) return new Date(value.getTime());
  if (isUint8Array(value)) return Buffer.from(value);
  if (isMap(value))
    return new Map([...value].map(([key, item]) => [key, snapshot(item, depth + 1)]));
  // BSON also calls the `toBSON` of an object that `toBSON` has returned, but goes no further.
  const copy: Document = { ...applyToBson(value) };
  if (typeof copy.toBSON === "function") delete copy.toBSON;
  for (const key in copy)
    if (typeof copy[key] === "object") copy[key] = snapshot(copy[key], depth + 1);
  return copy;
}
