/**
 * Defines the "surface": a description of all public interfaces, such as routes, events and settings, in one common
 * format. Each release records its surface, and later code is compared with it.
 */
import { ANNOTATIONS, type Schema } from "./compatibility.ts";

/**
 * What an application may rely on in one public interface, such as a route, event, action, setting, metric, command or
 * CSV export.
 */
export interface SurfaceEntry {
  /** The schema of the input that an application sends. A later release may accept more values. */
  takes?: Schema;
  /** The schema of the output that an application receives. A later release may add fields and enum values. */
  gives?: Schema;
  /**
   * The schema of an event's payload, which nodes of different releases send to each other. A later release may only
   * add optional fields.
   */
  exchanges?: Schema;
  /** Values that a later release must not change, such as a setting's default or an error's HTTP status. */
  fixed?: Record<string, unknown>;
  /** Named sets, such as a metric's labels. A later release may add members, but not remove any. */
  has?: Record<string, readonly string[]>;
  /**
   * The columns of a CSV export. A later release may add columns only at the end, because spreadsheets refer to a
   * column by its position.
   */
  columns?: readonly string[];
}

/**
 * The descriptions of public interfaces, by a name that begins with the interface's type, such as `route GET
 * /api/v1/tickets`.
 */
export type Surface = Record<string, SurfaceEntry>;

/** The text of each file in a folder, by its relative path. */
export type Files = Record<string, string>;

export const mapValues = <A, B>(
  record: Readonly<Record<string, A>>,
  transform: (value: A) => B,
): Record<string, B> =>
  Object.fromEntries(
    Object.entries(record).map(([key, value]) => [key, transform(value)]),
  );

/**
 * Returns the JSON schema of an object. It is also used to describe other collections of named parts, such as a
 * command's options or a route's responses by status.
 */
export const objectSchema = (
  properties: Record<string, Schema>,
  required: readonly string[] = [],
): Schema => ({ type: "object", properties, ...(required.length > 0 && { required }) });

/**
 * Whether a JSON Schema keyword is only documentation, such as `description` or an `x-` extension. `default` doesn't
 * count as documentation, because it decides what a request means.
 */
const isDocumentation = (keyword: string): boolean =>
  keyword === "errorMessage" ||
  keyword.startsWith("x-") ||
  (ANNOTATIONS.has(keyword) && keyword !== "default");

/**
 * Returns a copy of the schema without descriptions, examples and other documentation. An object's properties that
 * happen to be named `title` or `description` are kept.
 */
export function stripDocumentation(schema: object): Schema {
  const keptEntries = Object.entries(schema).filter(
    ([keyword, value]) => value !== undefined && !isDocumentation(keyword),
  );
  return Object.fromEntries(
    keptEntries.map(([keyword, value]) => [
      keyword,
      stripNestedDocumentation(keyword, value),
    ]),
  );
}

function stripNestedDocumentation(keyword: string, value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (keyword === "properties" || keyword === "patternProperties")
    return mapValues(value as Record<string, Schema>, stripDocumentation);
  if (keyword === "items" || keyword === "additionalProperties")
    return stripDocumentation(value);
  if (keyword === "anyOf") return (value as Schema[]).map(stripDocumentation);
  return value;
}
