import { v7 } from "uuid";

/** Creates a UUIDv7, which sorts by time of creation. Used for every `_id` and `eventId`. */
export const newId = (): string => v7();

/** Regular expression for a UUID in canonical form. */
export const UUID = "[0-9a-f]{8}-(?:[0-9a-f]{4}-){3}[0-9a-f]{12}";
const ANY_CASE = new RegExp(UUID, "gi");
const WHOLE = new RegExp(`^${UUID}$`, "i");

/** Version and variant are not checked, because the GUIDs of .NET and SQL Server need not have them. */
export const isId = (value: unknown): value is string =>
  typeof value === "string" && WHOLE.test(value);

/**
 * UUIDs are not case-sensitive (RFC 9562, 4), but we compare them as texts. This converts them to lower case, also
 * within a longer text such as `community:{eventId}`.
 */
export const canonicalIds = (text: string): string =>
  text.replace(ANY_CASE, (id) => id.toLowerCase());

/** The lowest UUIDv7 of that time. Everything created later has a higher id. */
export function firstIdAt(at: Date): string {
  const hex = Math.max(0, at.getTime()).toString(16).padStart(12, "0");
  return `${hex.slice(0, 8)}-${hex.slice(8)}-7000-8000-000000000000`;
}

/** An application's id as a text. It may be a number, bytes, or an object with a text of its own, such as an ObjectId. */
export function formatId(id: unknown): string | undefined {
  if (typeof id === "string") return id || undefined;
  if (typeof id === "number" || typeof id === "bigint") return String(id);
  if (Buffer.isBuffer(id)) return id.toString("hex");
  if (typeof id !== "object" || id === null) return undefined;
  try {
    const text = String(id);
    return text === "[object Object]" ? undefined : text;
  } catch {
    // JSON can have a field named toString.
    return undefined;
  }
}
