/**
 * Copies a stored document so that the copy belongs to another building or an earlier month. Ids and dates are
 * recognised by the form of their values, so no field names need to be known.
 */
import type { Document } from "mongodb";
import { DAY_MS, UUID } from "#backbone/basics";

export interface CopyShift {
  /** A number below 2^24 that is mixed into the copied ids, so that they differ from the ids of all other copies. */
  readonly mark: number;
  readonly monthsBack: number;
  /**
   * The ids that are not changed, because the copy and its original refer to the same thing, such as the same building.
   */
  readonly shared: ReadonlySet<string>;
}

const UUID_PATTERN = new RegExp(UUID, "g");
/** Matches the values that a copy changes: a UUID, a day, a month, or a time in milliseconds since 1970. */
const SHIFTABLE_PATTERN = new RegExp(
  `${UUID}|\\b\\d{4}-\\d\\d(?:-\\d\\d)?|\\b\\d{13}\\b`,
  "g",
);
const DAYS_PER_MONTH = 365.25 / 12;

export const extractIds = (value: unknown): string[] =>
  JSON.stringify(value).match(UUID_PATTERN) ?? [];

/**
 * Returns a copy of the document with new ids and shifted dates.
 * @param uniqueIndexes the fields of each unique index, which the copy must not violate
 */
export function copyDocument(
  original: Document,
  shift: CopyShift,
  uniqueIndexes: readonly (readonly string[])[],
): Document {
  const copy = shiftValue(original, shift) as Document;
  for (const fields of uniqueIndexes) {
    const lastField = fields.at(-1) ?? "";
    if (fields.some((field) => String(copy[field]) !== String(original[field]))) continue;
    // The copy would violate this unique index, so its last field is changed. Examples are ticket numbers and e-mail
    // addresses.
    if (typeof copy[lastField] === "number") copy[lastField] += shift.mark * 1_000;
    if (typeof copy[lastField] === "string")
      copy[lastField] = `${shift.mark}.${copy[lastField]}`;
  }
  return copy;
}

const toShiftMs = ({ monthsBack }: CopyShift): number =>
  Math.round(monthsBack * DAYS_PER_MONTH) * DAY_MS;

function shiftValue(value: unknown, shift: CopyShift): unknown {
  if (typeof value === "string")
    return value.replace(SHIFTABLE_PATTERN, (match) => shiftMatch(match, shift));
  if (typeof value === "number") return shiftTime(value, shift);
  if (value instanceof Date) return new Date(shiftTime(value.getTime(), shift));
  if (Array.isArray(value)) return value.map((item) => shiftValue(item, shift));
  if (typeof value !== "object" || value === null || "_bsontype" in value) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, fieldValue]) => [
      shiftValue(key, shift),
      shiftValue(fieldValue, shift),
    ]),
  );
}

/**
 * Moves a time in milliseconds into the past. A value outside the years 2001 to 2286 is not changed, because it is not
 * a time, or stands for "always" or "never".
 */
const shiftTime = (ms: number, shift: CopyShift): number =>
  ms >= 1e12 && ms < 1e13 ? ms - toShiftMs(shift) : ms;

function shiftMatch(match: string, shift: CopyShift): string {
  if (match.length === 36) return shift.shared.has(match) ? match : shiftId(match, shift);
  if (shift.monthsBack === 0) return match;
  if (!match.includes("-"))
    return String(shiftTime(Number(match), shift)).padStart(13, "0");
  const date = new Date(match);
  if (Number.isNaN(date.getTime())) return match;
  if (match.length === 7) date.setUTCMonth(date.getUTCMonth() - shift.monthsBack);
  else date.setTime(shiftTime(date.getTime(), shift));
  return date.toISOString().slice(0, match.length);
}

/** Returns the copy's id. The timestamp in a UUIDv7 is shifted too, because lists are sorted by id. */
function shiftId(id: string, shift: CopyShift): string {
  const toHex = (value: number, digits: number) =>
    value.toString(16).padStart(digits, "0");
  const createdAtMs = Number.parseInt(id.slice(0, 8) + id.slice(9, 13), 16);
  const time = toHex(id[14] === "7" ? shiftTime(createdAtMs, shift) : createdAtMs, 12);
  const tail = toHex(Number.parseInt(id.slice(-6), 16) ^ shift.mark, 6);
  return `${time.slice(0, 8)}-${time.slice(8)}${id.slice(13, -6)}${tail}`;
}
