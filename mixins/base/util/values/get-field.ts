/**
 * Returns a field of a value whose type is unknown. Returns undefined if the value is not an object, or has no such
 * field.
 */
export const getField = (value: unknown, name: string): unknown =>
  typeof value === "object" && value !== null ? Reflect.get(value, name) : undefined;
