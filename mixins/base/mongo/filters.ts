/**
 * Rejects `undefined` in filters. The library sets the driver's option `ignoreUndefined`, which omits such fields. That
 * suits documents, but the filter `{ userId: undefined }` would become `{}`, and match the documents of all users.
 */
import { getField } from "../util/values/get-field.ts";

/** Returns the keys and values of a document or an array, and nothing for any other value. */
const listMembers = (value: unknown): [string, unknown][] =>
  typeof value !== "object" ||
  value === null ||
  "_bsontype" in value ||
  "toBSON" in value ||
  ArrayBuffer.isView(value)
    ? []
    : Object.entries(value);

/** @throws TypeError if the filter has `undefined` at any depth, also in a list such as `$in` */
export function checkFilter(
  filter: unknown,
  collection: string,
  field = "a condition",
): void {
  if (Array.isArray(filter)) {
    for (const item of filter) checkValue(item, collection, field);
  } else
    for (const [key, value] of listMembers(filter)) checkValue(value, collection, key);
}

function checkValue(value: unknown, collection: string, field: string): void {
  if (value === undefined)
    throw new TypeError(
      `A filter on ${collection} has undefined for ${field}; remedy: leave an optional condition out, or write null to match a missing field.`,
    );
  if (typeof value === "object") checkFilter(value, collection, field);
}

/** Checks the filter of an update or a delete. The driver would take `undefined` for `{}`, which matches everything. */
export function checkWriteFilter(filter: unknown, collection: string): void {
  if (filter === undefined)
    throw new TypeError(
      `A write to ${collection} has undefined as its filter; remedy: pass {} to select every document.`,
    );
  checkFilter(filter, collection);
}

/** Checks every `$match` of a pipeline, including those inside `$lookup`, `$facet` and `$unionWith`. */
export function checkPipeline(pipeline: unknown, collection: string): void {
  for (const [key, value] of listMembers(pipeline))
    if (key === "$match" || key === "restrictSearchWithMatch")
      checkFilter(value, collection);
    else checkPipeline(value, collection);
}

/** Checks an update's `$pull`, whose value is a filter for the array elements to remove. */
export const checkUpdate = (update: unknown, collection: string): void =>
  checkFilter(getField(update, "$pull"), collection);

/** Checks all filters of one bulk operation, or of an update's options. */
export function checkWrite(write: unknown, collection: string): void {
  for (const [key, value] of listMembers(write))
    if (key === "filter") checkWriteFilter(value, collection);
    else if (key === "arrayFilters") checkFilter(value, collection);
    else if (key === "update") checkUpdate(value, collection);
}

export function checkBulkWrites(operations: unknown, collection: string): void {
  for (const [, operation] of listMembers(operations))
    for (const [name, write] of listMembers(operation))
      if (name !== "insertOne") checkWrite(write, collection);
}
