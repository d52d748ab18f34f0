/**
 * Our databases leave `undefined` out of what they send. That is right for documents, but a filter would lose a condition
 * and match other people's rows. So conditions get `null` instead, as they do with the driver's defaults.
 */
import { warnOnce } from "../util/process/warnings.ts";
import { getField } from "../util/values/part-of.ts";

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
    const next = rewrite(member, key);
    if (!Object.is(next, member)) result = { ...result, [key]: next };
  }
  return result;
}

export const keepConditions = <T>(filter: T, collection: string): T =>
  mapMembers(filter, (value, key) => {
    if (value !== undefined) return keepConditions(value, collection);
    warnOnce(
      "BACKBONE_UNDEFINED_FILTER",
      `A filter on ${collection} has undefined for ${key}, which is compared as null; remedy: leave an optional condition out.`,
    );
    return null;
  });

/** For every `$match`, also in the pipelines of `$lookup`, `$facet` and `$unionWith`. */
export const keepMatches = <T>(pipeline: T, collection: string): T =>
  mapMembers(pipeline, (value, key) =>
    key === "$match" || key === "restrictSearchWithMatch"
      ? keepConditions(value, collection)
      : keepMatches(value, collection),
  );

/** `$pull` removes the elements that match a condition. */
export function keepPulls<T>(update: T, collection: string): T {
  const pull = getField(update, "$pull");
  return pull ? { ...update, $pull: keepConditions(pull, collection) } : update;
}

/** For the options of an update, and for one write of a bulk. */
export const keepFilters = <T>(write: T, collection: string): T =>
  mapMembers(write, (value, key) => {
    if (key === "filter" || key === "arrayFilters")
      return keepConditions(value, collection);
    return key === "update" ? keepPulls(value, collection) : value;
  });

export const keepBulkFilters = <T>(operations: T, collection: string): T =>
  mapMembers(operations, (operation) =>
    mapMembers(operation, (write, name) =>
      name === "insertOne" ? write : keepFilters(write, collection),
    ),
  );
