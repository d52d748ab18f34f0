/**
 * Collects ids from responses by resource type, so that generated requests get past 404. Requests hold indexes into
 * this pool rather than ids, so a seed generates the same requests in a run with other ids.
 */
import type { Operation } from "./operations.ts";

/** A placeholder in a generated request for the `n`th known id of a resource type. */
export class Known {
  readonly thing: string;
  readonly n: number;
  constructor(thing: string, n: number) {
    this.thing = thing;
    this.n = n;
  }
}

/** Field names that refer to a user. */
const PEOPLE = new Set([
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
const KEPT = 40;

const singular = (word: string): string => word.replace(/ies$/, "y").replace(/s$/, "");

/** `unitId` -> `unit`, `recipientIds` -> `user`. */
export function thingOfField(field: string): string {
  const stem = field.replace(/Ids?$/, "");
  return PEOPLE.has(stem) ? "user" : stem;
}

/** `{id}` in `/tickets/{id}/assign` -> `ticket`. */
export function thingOfPathParameter(path: string, name: string): string {
  if (name !== "id") return thingOfField(name);
  const segments = path.split("/");
  return singular(
    segments[segments.findIndex((segment) => segment.includes("{id}")) - 1] ?? "",
  );
}

/** The resource type of a response's `id`: the last path segment for a creation or list, otherwise the type of `{id}`. */
function thingOfAnswer({ method, path }: Operation, status: number): string {
  const words = path.split("/");
  const last = words.at(-1) ?? "";
  const isCommand = method !== "GET" && status !== 201 && path.includes("{id}");
  if (isCommand || last.startsWith("{id}")) return thingOfPathParameter(path, "id");
  return last === "me" ? "user" : singular(last);
}

export class Pool {
  readonly #ids = new Map<string, string[]>();

  /** @returns an id; `fallback` when nothing is known yet */
  resolve({ thing, n }: Known, fallback: string): string {
    const ids =
      this.#ids.get(thing) ?? (thing === "cursor" ? [] : this.#ids.get("user")) ?? [];
    return ids.length === 0 ? fallback : (ids[n % ids.length] as string);
  }

  learn(operation: Operation, status: number, body: unknown): void {
    this.#walk(body, thingOfAnswer(operation, status));
  }

  add(thing: string, id: string): void {
    const ids = this.#ids.get(thing) ?? [];
    if (ids.includes(id)) return;
    ids.push(id);
    // Keep the oldest ids: the fixture's resources have the most relations.
    if (ids.length > KEPT) ids.splice(KEPT / 2, 1);
    this.#ids.set(thing, ids);
  }

  #walk(node: unknown, thing: string): void {
    if (typeof node !== "object" || node === null) return;
    const isList = Array.isArray(node);
    for (const [key, value] of Object.entries(node)) {
      if (typeof value === "string") this.#note(isList ? thing : key, value, thing);
      else this.#walk(value, isList || singular(key) === "item" ? thing : singular(key));
    }
  }

  #note(field: string, text: string, thing: string): void {
    if (field === "nextCursor") this.add("cursor", text);
    else if (UUID.test(text))
      this.add(field === "id" ? thing : thingOfField(field), text);
  }
}
