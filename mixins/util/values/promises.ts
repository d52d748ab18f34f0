import { isPromise } from "node:util/types";

/** MongoDB's limit. Whatever is deeper may be circular, and is refused when it is serialised. */
const MAX_DEPTH = 100;

/** JSON and BSON write a promise as an empty object. @throws TypeError */
export function refusePromises(value: unknown, about: string): void {
  const visit = (part: unknown, key: string, depth: number): boolean => {
    if (typeof part !== "object" || part === null) return true;
    if (isPromise(part))
      throw new TypeError(`${about} has a promise as ${key}; remedy: await it.`);
    if ("toJSON" in part || "toBSON" in part || ArrayBuffer.isView(part)) return true;
    return (
      depth < MAX_DEPTH &&
      Object.keys(part).every((name) => visit(Reflect.get(part, name), name, depth + 1))
    );
  };
  visit(value, "its value", 0);
}
