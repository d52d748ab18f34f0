/**
 * Converts BSON values, such as ObjectIds and decimals, between the library's MongoDB driver and Mongoose's own copy of
 * the driver. Each copy rejects or misreads the values of the other.
 */
import { types } from "node:util";
import { BSON } from "mongodb";
import { getField } from "../../../base/util/values/get-field.ts";

type Bson = typeof BSON;

const LOSSLESS_OPTIONS = {
  promoteValues: false,
  promoteLongs: false,
  bsonRegExp: true,
} as const;

const convert = (value: object, from: Bson, to: Bson): unknown =>
  to.deserialize(from.serialize({ value }), LOSSLESS_OPTIONS).value;

const hasMembers = (value: unknown): value is object =>
  typeof value === "object" &&
  value !== null &&
  !types.isDate(value) &&
  !types.isRegExp(value) &&
  !ArrayBuffer.isView(value);

/** Returns a deep copy of a value from Mongoose, in which all BSON values belong to the library's driver. */
export function toLibraryBson(input: unknown, mongooseBson: Bson): unknown {
  const toBSON = getField(input, "toBSON");
  const value: unknown = typeof toBSON === "function" ? toBSON.call(input) : input;
  if (!hasMembers(value) || value instanceof BSON.BSONValue) return value;
  if ("_bsontype" in value) return convert(value, mongooseBson, BSON);
  if (Array.isArray(value))
    return Array.from(value, (item) => toLibraryBson(item, mongooseBson));
  const entries = (types.isMap(value) ? [...value] : Object.entries(value)).map(
    ([key, member]) => [key, toLibraryBson(member, mongooseBson)] as const,
  );
  return types.isMap(value) ? new Map(entries) : Object.fromEntries(entries);
}

/**
 * Converts the BSON values in a result of the library's driver to those of Mongoose's driver. The result is changed in
 * place, so that it keeps its class.
 */
export function toMongooseBson(value: unknown, mongooseBson: Bson): unknown {
  if (mongooseBson.BSONValue === BSON.BSONValue || !hasMembers(value)) return value;
  if (value instanceof BSON.BSONValue) return convert(value, BSON, mongooseBson);
  if ("_bsontype" in value) return value;
  for (const [key, member] of Object.entries(value))
    Reflect.set(value, key, toMongooseBson(member, mongooseBson));
  return value;
}
