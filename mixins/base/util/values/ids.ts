import { randomFillSync, randomInt } from "node:crypto";
import { v7 } from "uuid";

/** Random bytes are fetched for many ids at once, because each fetch costs much more than its bytes. */
const randomPool = new Uint8Array(16 * 256);
let [poolOffset, msecs, seq] = [0, 0, 0];

/**
 * Creates a UUIDv7, which sorts by its time of creation. The library uses it for event ids and for the ids of
 * documents.
 */
export function newId(): string {
  const now = Date.now();
  // The counter keeps the ids in order within a millisecond, and if the clock is set back.
  if (now > msecs) [msecs, seq] = [now, randomInt(2 ** 31)];
  else seq++;
  if (poolOffset === 0) randomFillSync(randomPool);
  const random = randomPool.subarray(poolOffset, poolOffset + 16);
  poolOffset = (poolOffset + 16) % randomPool.length;
  return v7({ msecs, seq, random });
}

/** The source of a regular expression that matches a UUID in lower case. */
export const UUID = "[0-9a-f]{8}-(?:[0-9a-f]{4}-){3}[0-9a-f]{12}";
const UUID_ANYWHERE = new RegExp(UUID, "gi");
const WHOLE_UUID = new RegExp(`^${UUID}$`, "i");

/**
 * Returns whether the value has the form of a UUID, in either case. The version and variant digits are not checked,
 * because GUIDs from .NET and SQL Server may have any values there.
 */
export const isId = (value: unknown): value is string =>
  typeof value === "string" && WHOLE_UUID.test(value);

/**
 * Converts all UUIDs in a string to lower case, also within a longer id such as `shipping:{eventId}`. UUIDs are not
 * case-sensitive (RFC 9562, section 4), but we compare them as strings.
 */
export const canonicalIds = (text: string): string =>
  text.replace(UUID_ANYWHERE, (id) => id.toLowerCase());

/**
 * Returns the lowest possible UUIDv7 of the given time. Every id that is created later is higher, so a range of ids can
 * select by time.
 */
export function firstIdAt(time: Date): string {
  const hex = Math.max(0, time.getTime()).toString(16).padStart(12, "0");
  return `${hex.slice(0, 8)}-${hex.slice(8)}-7000-8000-000000000000`;
}

/** Returns the time at which a UUIDv7 was created. Its first 12 hex digits are that time in milliseconds. */
export const parseIdTime = (id: string): Date =>
  new Date(Number.parseInt(id.replaceAll("-", "").slice(0, 12), 16));

/**
 * Converts an application's id to a string. The id may be a non-empty string, a number, a bigint, a Buffer, or an
 * object with its own `toString`, such as an ObjectId. Returns undefined for anything else.
 */
export function formatId(id: unknown): string | undefined {
  if (typeof id === "string") return id || undefined;
  if (typeof id === "number" || typeof id === "bigint") return String(id);
  if (Buffer.isBuffer(id)) return id.toString("hex");
  if (typeof id !== "object" || id === null) return undefined;
  try {
    const text = String(id);
    return text === "[object Object]" ? undefined : text;
  } catch {
    // `String(id)` throws if the object has a field named `toString` that is no function, which JSON input can have.
    return undefined;
  }
}
