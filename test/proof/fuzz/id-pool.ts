/**
 * Collects the ids in responses by resource type, so that generated requests can refer to existing resources instead of
 * getting 404. A generated request holds indexes into this pool rather than ids, so a seed generates the same requests
 * in a run with other ids.
 */
import type { Operation } from "./operations.ts";

/** A placeholder in a generated request for the `n`th known id of a resource type. */
export class IdPlaceholder {
  readonly resourceType: string;
  readonly n: number;
  constructor(resourceType: string, n: number) {
    this.resourceType = resourceType;
    this.n = n;
  }
}

/** The names of fields that hold a user's id, without the suffix `Id`. */
const USER_FIELDS = new Set([
  "manager",
  "assignee",
  "reporter",
  "actor",
  "author",
  "sender",
  "recipient",
  "payer",
  "customer",
]);
const UUID = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/;
const MAX_IDS_PER_TYPE = 40;

const toSingular = (word: string): string => word.replace(/ies$/, "y").replace(/s$/, "");

/**
 * Returns the resource type that an id field refers to. For example, `unitId` gives `unit`, and `recipientIds` gives
 * `user`.
 */
export function inferFieldType(field: string): string {
  const stem = field.replace(/Ids?$/, "");
  return USER_FIELDS.has(stem) ? "user" : stem;
}

/**
 * Returns the resource type that a path parameter refers to. For example, `{id}` in `/tickets/{id}/assign` gives
 * `ticket`.
 */
export function inferPathParameterType(path: string, name: string): string {
  if (name !== "id") return inferFieldType(name);
  const segments = path.split("/");
  return toSingular(
    segments[segments.findIndex((segment) => segment.includes("{id}")) - 1] ?? "",
  );
}

/**
 * Returns the resource type of the `id` in a response. For a creation or a list, that is the last path segment, so
 * `POST /buildings/{id}/units` gives `unit`. Otherwise it is the type of the path's `{id}`.
 */
function inferResponseType({ method, path }: Operation, status: number): string {
  const segments = path.split("/");
  const lastSegment = segments.at(-1) ?? "";
  const isCommand = method !== "GET" && status !== 201 && path.includes("{id}");
  if (isCommand || lastSegment.startsWith("{id}"))
    return inferPathParameterType(path, "id");
  return lastSegment === "me" ? "user" : toSingular(lastSegment);
}

export class IdPool {
  readonly #ids = new Map<string, string[]>();

  /**
   * Returns a collected id of the placeholder's type. Without such an id, it returns a user's id (except for a cursor),
   * or else `fallback`.
   */
  resolve({ resourceType, n }: IdPlaceholder, fallback: string): string {
    const ids =
      this.#ids.get(resourceType) ??
      (resourceType === "cursor" ? [] : this.#ids.get("user")) ??
      [];
    return ids.length === 0 ? fallback : (ids[n % ids.length] as string);
  }

  addFromResponse(operation: Operation, status: number, body: unknown): void {
    this.#collectIds(body, inferResponseType(operation, status));
  }

  add(resourceType: string, id: string): void {
    const ids = this.#ids.get(resourceType) ?? [];
    if (ids.includes(id)) return;
    ids.push(id);
    // Removes an id from the middle. The oldest ids are kept, because the initial test data has the most relations.
    if (ids.length > MAX_IDS_PER_TYPE) ids.splice(MAX_IDS_PER_TYPE / 2, 1);
    this.#ids.set(resourceType, ids);
  }

  #collectIds(node: unknown, resourceType: string): void {
    if (typeof node !== "object" || node === null) return;
    const isList = Array.isArray(node);
    for (const [key, value] of Object.entries(node)) {
      if (typeof value === "string")
        this.#collectString(isList ? resourceType : key, value, resourceType);
      else
        this.#collectIds(
          value,
          isList || toSingular(key) === "item" ? resourceType : toSingular(key),
        );
    }
  }

  #collectString(field: string, text: string, resourceType: string): void {
    if (field === "nextCursor") this.add("cursor", text);
    else if (UUID.test(text))
      this.add(field === "id" ? resourceType : inferFieldType(field), text);
  }
}
