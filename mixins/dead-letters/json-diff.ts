/**
 * Lists the differences between two JSON values. Each changed field is named by a JSON pointer (RFC 6901), such as
 * `/address/city`.
 */
import type { EventDef } from "../base/contracts/contract.ts";
import { isPersonalPath } from "../base/contracts/personal.ts";

export interface FieldChange {
  /** The JSON pointer of the field. An empty string means the whole document. */
  path: string;
  /** The old value. It is absent if the field was added. */
  from?: unknown;
  /** The new value. It is absent if the field was removed. */
  to?: unknown;
  /** Set if `from` and `to` are omitted, because they are personal data. */
  personal?: true;
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null;
const escapeKey = (key: string): string =>
  key.replaceAll("~", "~0").replaceAll("/", "~1");

export function jsonDiff(from: unknown, to: unknown, path = ""): FieldChange[] {
  if (Object.is(from, to)) return [];
  if (!isObject(from) || !isObject(to) || Array.isArray(from) !== Array.isArray(to))
    return [{ path, from, to }];
  return [...new Set([...Object.keys(from), ...Object.keys(to)])].flatMap((key) => {
    const childPath = `${path}/${escapeKey(key)}`;
    if (!Object.hasOwn(to, key)) return [{ path: childPath, from: from[key] }];
    if (!Object.hasOwn(from, key)) return [{ path: childPath, to: to[key] }];
    return jsonDiff(from[key], to[key], childPath);
  });
}

/**
 * Removes the old and new values of personal fields from the changes. The audit log is kept permanently, so it may
 * record only that such a field was edited.
 */
export const omitPersonalValues = (
  changes: readonly FieldChange[],
  def: EventDef | undefined,
): FieldChange[] =>
  def?.personal
    ? changes.map((change) =>
        isPersonalPath(change.path, def) ? { path: change.path, personal: true } : change,
      )
    : [...changes];
