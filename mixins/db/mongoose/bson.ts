/** Mongoose brings its own copy of the driver, and each copy refuses or misreads the other's ObjectIds, decimals and so on. */
import { types } from "node:util";
import { BSON } from "mongodb";
import { getField } from "../../util/values/part-of.ts";

type Bson = typeof BSON;

const EXACT = { promoteValues: false, promoteLongs: false, bsonRegExp: true } as const;

const convert = (value: object, from: Bson, to: Bson): unknown =>
  to.deserialize(from.serialize({ value }), EXACT).value;

const hasMembers = (value: unknown): value is object =>
  typeof value === "object" &&
  value !== null &&
  !types.isDate(value) &&
  !types.isRegExp(value) &&
  !ArrayBuffer.isView(value);

/** A copy of an argument for our driver. */
export function importValue(given: unknown, theirs: Bson): unknown {
  const toBSON = getField(given, "toBSON");
  const value: unknown = typeof toBSON === "function" ? toBSON.call(given) : given;
  if (!hasMembers(value) || value instanceof BSON.BSONValue) return value;
  if ("_bsontype" in value) return convert(value, theirs, BSON);
  if (Array.isArray(value)) return Array.from(value, (item) => importValue(item, theirs));
  const entries = (types.isMap(value) ? [...value] : Object.entries(value)).map(
    ([key, member]) => [key, importValue(member, theirs)] as const,
  );
  return types.isMap(value) ? new Map(entries) : Object.fromEntries(entries);
}

/** Converts a result of our driver in place, so that it keeps its class. */
export function exportValue(value: unknown, theirs: Bson): unknown {
  if (theirs.BSONValue === BSON.BSONValue || !hasMembers(value)) return value;
  if (value instanceof BSON.BSONValue) return convert(value, BSON, theirs);
  if ("_bsontype" in value) return value;
  for (const [key, member] of Object.entries(value))
    Reflect.set(value, key, exportValue(member, theirs));
  return value;
}
