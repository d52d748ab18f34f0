/**
 * Replaces `undefined` with `null` in filters, as the driver does by default. The library sets `ignoreUndefined`, which
 * omits such fields. That suits documents, but the filter `{ userId: undefined }` would become `{}`, and match the
 * documents of all users.
 */
import { warnOnce } from "../util/process/warnings.ts";
import { getField } from "../util/values/get-field.ts";

type Rewrite = (value: unknown, key: string) => unknown;

/** Applies `rewrite` to the members of a document or an array, and copies it only if one of them changes. */
function mapMembers<T>(value: T, rewrite: Rewrite): T {
  if (typeof value !== "object" || value === null) return value;
  if ("_bsontype" in value || "toBSON" in value || ArrayBuffer.isView(value))
    return value;
  if (Array.isArray(value))
    return value.some((item) => typeof item === "object")
      ? (value.map((item) => item && rewrite(item, "")) as T)
      : value;
  let result = value;
  for (const [key, member] of Object.entries(value)) {
    const rewritten = rewrite(member, key);
    if (!Object.is(rewritten, member)) result = { ...result, [key]: rewritten };
  }
  return result;
}

/** Replaces `undefined` with `null` at any depth of a filter, and prints a warning if it finds any. */
export const normalizeFilter = <T>(filter: T, collection: string): T =>
  mapMembers(filter, (value, key) => {
    if (value !== undefined) return normalizeFilter(value, collection);
    warnOnce(
      "BACKBONE_UNDEFINED_FILTER",
      `A filter on ${collection} has undefined for ${key}, which is compared as null; remedy: leave an optional condition out.`,
    );
    return null;
  });

/**
 * Replaces `undefined` with `null` in every `$match` of a pipeline, including those inside `$lookup`, `$facet` and
 * `$unionWith`.
 */
export const normalizePipeline = <T>(pipeline: T, collection: string): T =>
  mapMembers(pipeline, (value, key) =>
    key === "$match" || key === "restrictSearchWithMatch"
      ? normalizeFilter(value, collection)
      : normalizePipeline(value, collection),
  );

/** Replaces `undefined` with `null` in an update's `$pull`, whose value is a filter for the array elements to remove. */
export function normalizeUpdate<T>(update: T, collection: string): T {
  const pull = getField(update, "$pull");
  return pull ? { ...update, $pull: normalizeFilter(pull, collection) } : update;
}

/** Replaces `undefined` with `null` in all filters of one bulk operation, or of an update's options. */
export const normalizeWrite = <T>(write: T, collection: string): T =>
  mapMembers(write, (value, key) => {
    if (key === "filter" || key === "arrayFilters")
      return normalizeFilter(value, collection);
    return key === "update" ? normalizeUpdate(value, collection) : value;
  });

export const normalizeBulkWrites = <T>(operations: T, collection: string): T =>
  mapMembers(operations, (operation) =>
    mapMembers(operation, (write, name) =>
      name === "insertOne" ? write : normalizeWrite(write, collection),
    ),
  );
