/** Describes the changes of an edit as JSON pointers (RFC 6901). */
import type { EventDef } from "../contracts/contract.ts";
import { isPersonalPath } from "../contracts/personal.ts";

export interface Change {
  /** "" is the whole document. */
  path: string;
  /** Absent: the field was added. */
  from?: unknown;
  /** Absent: the field was removed. */
  to?: unknown;
  /** The values are omitted because they are personal data. */
  personal?: true;
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null;
const escaped = (key: string): string => key.replaceAll("~", "~0").replaceAll("/", "~1");

export function jsonDiff(from: unknown, to: unknown, path = ""): Change[] {
  if (Object.is(from, to)) return [];
  if (!isObject(from) || !isObject(to) || Array.isArray(from) !== Array.isArray(to))
    return [{ path, from, to }];
  return [...new Set([...Object.keys(from), ...Object.keys(to)])].flatMap((key) => {
    const at = `${path}/${escaped(key)}`;
    if (!Object.hasOwn(to, key)) return [{ path: at, from: from[key] }];
    if (!Object.hasOwn(from, key)) return [{ path: at, to: to[key] }];
    return jsonDiff(from[key], to[key], at);
  });
}

/** The audit is kept for ever, so it records that personal data were edited, but not their values. */
export const withoutPersonal = (
  changes: readonly Change[],
  def: EventDef | undefined,
): Change[] =>
  def?.personal
    ? changes.map((change) =>
        isPersonalPath(change.path, def) ? { path: change.path, personal: true } : change,
      )
    : [...changes];
