/** The one form in which routes, events, settings and everything else that programs use are frozen and compared. */
import { ANNOTATIONS, type Schema } from "./compatibility.ts";

/** What a program may rely on in one route, event, action, setting, metric, command or table. */
export interface Offer {
  /** What the program sends. A later release may accept more. */
  takes?: Schema;
  /** What the program gets. A later release may add fields and choices. */
  gives?: Schema;
  /** What nodes of two releases send each other. A later release may only add optional fields. */
  exchanges?: Schema;
  /** Values that never change. */
  fixed?: Record<string, unknown>;
  /** Sets, which may grow. */
  has?: Record<string, readonly string[]>;
  /** Spreadsheets find a column by its position, so new ones go to the end. */
  columns?: readonly string[];
}

/** Offers by a name that begins with their kind, such as `route GET /api/v1/tickets`. */
export type Surface = Record<string, Offer>;

/** Texts by their path in a folder. */
export type Files = Record<string, string>;

export const mapValues = <A, B>(
  table: Readonly<Record<string, A>>,
  change: (value: A) => B,
): Record<string, B> =>
  Object.fromEntries(Object.entries(table).map(([key, value]) => [key, change(value)]));

/** The schema of an object. It also stands for other named parts, such as options or statuses. */
export const objectOf = (
  properties: Record<string, Schema>,
  required: readonly string[] = [],
): Schema => ({ type: "object", properties, ...(required.length > 0 && { required }) });

/** Extensions (`x-`) validate nothing. A default decides what a request means, so it is no prose here. */
const isProse = (keyword: string): boolean =>
  keyword === "errorMessage" ||
  keyword.startsWith("x-") ||
  (ANNOTATIONS.has(keyword) && keyword !== "default");

/** A plain copy without descriptions and examples. Fields named `title` or `description` stay. */
export function bare(schema: object): Schema {
  const kept = Object.entries(schema).filter(
    ([keyword, value]) => value !== undefined && !isProse(keyword),
  );
  return Object.fromEntries(
    kept.map(([keyword, value]) => [keyword, bareValue(keyword, value)]),
  );
}

function bareValue(keyword: string, value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (keyword === "properties" || keyword === "patternProperties")
    return mapValues(value as Record<string, Schema>, bare);
  if (keyword === "items" || keyword === "additionalProperties") return bare(value);
  if (keyword === "anyOf") return (value as Schema[]).map(bare);
  return value;
}
