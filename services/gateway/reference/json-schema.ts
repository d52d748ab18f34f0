import type { Json, JsonObject } from "#backbone/contracts";

export { type Json, type JsonObject, plainSchema } from "#backbone/contracts";

/** Removes fields whose value is undefined. */
export function omitUndefined(fields: Record<string, Json | undefined>): JsonObject {
  return Object.fromEntries(
    Object.entries(fields).filter(
      (entry): entry is [string, Json] => entry[1] !== undefined,
    ),
  );
}
