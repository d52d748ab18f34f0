/**
 * Converts a message's AMQP properties to plain JSON of limited size. Any sender can set these properties, and MongoDB
 * could not store all of their possible values.
 */
const MAX_DEPTH = 20;
const MAX_ENTRIES = 200;
const MAX_STRING_LENGTH = 10_000;

export type SafeHeaders = Record<string, unknown>;

export function toSafeJson(value: unknown, depth = 0): unknown {
  if (depth > MAX_DEPTH) return "(nested too deeply)";
  switch (typeof value) {
    case "string":
      return value.slice(0, MAX_STRING_LENGTH);
    case "boolean":
      return value;
    case "number":
      return Number.isFinite(value) ? value : String(value);
    case "bigint":
      return String(value);
    case "object":
      return value === null ? null : toSafeObject(value, depth);
    default:
      return undefined;
  }
}

function toSafeObject(value: object, depth: number): unknown {
  if (value instanceof Date) return value.toISOString();
  if (Buffer.isBuffer(value)) return value.toString("base64").slice(0, MAX_STRING_LENGTH);
  if (Array.isArray(value))
    return value.slice(0, MAX_ENTRIES).map((item) => toSafeJson(item, depth + 1) ?? null);
  const entries = Object.entries(value)
    .slice(0, MAX_ENTRIES)
    .map(([key, item]) => [toSafeKey(key), toSafeJson(item, depth + 1)])
    .filter(([, item]) => item !== undefined);
  return Object.fromEntries(entries);
}

/**
 * Removes NUL characters from a key, because MongoDB doesn't allow them there, and renames the unsafe key `__proto__`.
 */
const toSafeKey = (key: string): string =>
  key === "__proto__" ? "(proto)" : key.replaceAll("\0", "");
