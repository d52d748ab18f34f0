/** Copies of a stored document for another building or an earlier month. They go by the form of values, not by field names. */
import type { Document } from "mongodb";
import { DAY_MS, UUID } from "#backbone/basics";

export interface Move {
  /** Tells these copies from all others of the same documents. Below 2^24. */
  readonly mark: number;
  readonly monthsBack: number;
  /** These ids stay, because they name what the copy shares with its original. */
  readonly shared: ReadonlySet<string>;
}

const IDS = new RegExp(UUID, "g");
/** An id, a day, a month, or milliseconds since 1970. */
const MOVABLE = new RegExp(`${UUID}|\\b\\d{4}-\\d\\d(?:-\\d\\d)?|\\b\\d{13}\\b`, "g");
const DAYS_A_MONTH = 365.25 / 12;

export const idsIn = (value: unknown): string[] => JSON.stringify(value).match(IDS) ?? [];

/** @param unique the fields of each unique index */
export function copyOf(
  original: Document,
  move: Move,
  unique: readonly (readonly string[])[],
): Document {
  const copy = moved(original, move) as Document;
  for (const fields of unique) {
    const last = fields.at(-1) ?? "";
    if (fields.some((field) => String(copy[field]) !== String(original[field]))) continue;
    // Numbers of tickets and invoices, and e-mail addresses.
    if (typeof copy[last] === "number") copy[last] += move.mark * 1_000;
    if (typeof copy[last] === "string") copy[last] = `${move.mark}.${copy[last]}`;
  }
  return copy;
}

const backMs = ({ monthsBack }: Move): number =>
  Math.round(monthsBack * DAYS_A_MONTH) * DAY_MS;

function moved(value: unknown, move: Move): unknown {
  if (typeof value === "string")
    return value.replace(MOVABLE, (part) => movedPart(part, move));
  if (typeof value === "number") return movedTime(value, move);
  if (value instanceof Date) return new Date(movedTime(value.getTime(), move));
  if (Array.isArray(value)) return value.map((one) => moved(one, move));
  if (typeof value !== "object" || value === null || "_bsontype" in value) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, one]) => [moved(key, move), moved(one, move)]),
  );
}

/** Numbers and dates outside of 2001 to 2286 are no times, or stand for "always" and "never". */
const movedTime = (ms: number, move: Move): number =>
  ms >= 1e12 && ms < 1e13 ? ms - backMs(move) : ms;

function movedPart(part: string, move: Move): string {
  if (part.length === 36) return move.shared.has(part) ? part : movedId(part, move);
  if (move.monthsBack === 0) return part;
  if (!part.includes("-")) return String(movedTime(Number(part), move)).padStart(13, "0");
  const date = new Date(part);
  if (Number.isNaN(date.getTime())) return part;
  if (part.length === 7) date.setUTCMonth(date.getUTCMonth() - move.monthsBack);
  else date.setTime(movedTime(date.getTime(), move));
  return date.toISOString().slice(0, part.length);
}

/** Lists are in the order of their ids, so the time in a UUIDv7 moves too. */
function movedId(id: string, move: Move): string {
  const hex = (value: number, digits: number) => value.toString(16).padStart(digits, "0");
  const born = Number.parseInt(id.slice(0, 8) + id.slice(9, 13), 16);
  const time = hex(id[14] === "7" ? movedTime(born, move) : born, 12);
  const tail = hex(Number.parseInt(id.slice(-6), 16) ^ move.mark, 6);
  return `${time.slice(0, 8)}-${time.slice(8)}${id.slice(13, -6)}${tail}`;
}
