/** Reads a field of an unknown value. undefined if it does not exist. */
export const partOf = (value: unknown, name: string): unknown =>
  typeof value === "object" && value !== null ? Reflect.get(value, name) : undefined;
