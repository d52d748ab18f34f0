import { isPromise } from "node:util/types";

/**
 * The check stops at this depth, which is MongoDB's limit for nesting. A deeper value is probably circular, which the
 * serialiser rejects later.
 */
const MAX_DEPTH = 100;

/**
 * Checks that a value contains no promise, because JSON and BSON would write a promise as an empty object.
 * @throws TypeError that names the field with the promise
 */
export function rejectPromises(value: unknown, subject: string): void {
  const visit = (part: unknown, key: string, depth: number): boolean => {
    if (typeof part !== "object" || part === null) return true;
    if (isPromise(part))
      throw new TypeError(`${subject} has a promise as ${key}; remedy: await it.`);
    if ("toJSON" in part || "toBSON" in part || ArrayBuffer.isView(part)) return true;
    return (
      depth < MAX_DEPTH &&
      Object.keys(part).every((name) => visit(Reflect.get(part, name), name, depth + 1))
    );
  };
  visit(value, "its value", 0);
}
