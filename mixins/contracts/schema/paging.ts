/**
 * Cursor-based lists: `{ items, nextCursor }`. The cursor contains the last `_id` of the page, so reading a page costs
 * one index scan.
 */
import Type, { type TSchema } from "typebox";
import { InvalidInputError } from "../../util/errors/errors.ts";
import { UUID } from "../../util/values/ids.ts";
import { partOf } from "../../util/values/part-of.ts";

export const DEFAULT_LIMIT = 20;
export const MAX_LIMIT = 100;

/** Parameters of every list. */
export const pagingParams = {
  cursor: Type.Optional(
    Type.String({
      minLength: 1,
      // The key of a contact contains an e-mail address.
      maxLength: 500,
      description: "`nextCursor` of the previous page.",
    }),
  ),
  limit: Type.Optional(
    Type.Integer({ minimum: 1, maximum: MAX_LIMIT, default: DEFAULT_LIMIT }),
  ),
};

/** Parameters of lists that apps synchronise. */
export const syncParams = {
  updatedSince: Type.Optional(
    Type.String({
      format: "date-time",
      description:
        "Returns only items changed since then, in the order of their changes. For clients that keep a copy.",
    }),
  ),
};

export const pageOf = <S extends TSchema>(item: S) =>
  Type.Object({
    items: Type.Array(item),
    nextCursor: Type.Union([Type.String(), Type.Null()]),
  });

export interface Page<T> {
  items: T[];
  nextCursor: string | null;
}

export interface PageRequest {
  cursor?: string | undefined;
  limit?: number | undefined;
  /** ISO 8601. */
  updatedSince?: string | undefined;
}

/** Most lists use our ids as keys. */
const ID = new RegExp(`^${UUID}$`);

/** @param list distinguishes it from the cursors of other lists */
export const encodeCursor = (lastKey: string, list = ""): string =>
  Buffer.from(lastKey + list).toString("base64url");

/**
 * @param form pattern of the list's keys
 * @throws InvalidInputError unless the cursor was made by `encodeCursor` from such a key of this list
 */
export function decodeCursor(cursor: string, form: RegExp = ID, list = ""): string {
  const text = Buffer.from(cursor, "base64url").toString();
  const key = text.endsWith(list) ? text.slice(0, text.length - list.length) : "";
  if (form.test(key) && encodeCursor(key, list) === cursor) return key;
  throw new InvalidInputError(
    "The cursor is invalid: use nextCursor of the previous page.",
    {
      errors: [{ path: "/cursor", message: "is not a cursor of this list" }],
    },
  );
}

/** Position in a list that is ordered by change. The id distinguishes changes of the same millisecond. */
export interface Change {
  at: Date;
  id: string;
}
const CHANGE = new RegExp(`^\\d{1,15} ${UUID}$`);
export const encodeChange = ({ at, id }: Change, list: string): string =>
  encodeCursor(`${at.getTime()} ${id}`, list);
/** @throws InvalidInputError */
export function decodeChange(cursor: string, list: string): Change {
  const [at = "", id = ""] = decodeCursor(cursor, CHANGE, list).split(" ");
  return { at: new Date(Number(at)), id };
}

/** `rows` contains one more than the limit if there is a next page. */
export function toPage<D extends { _id: string }, T>(
  rows: readonly D[],
  limit: number,
  view: (row: D) => T,
  key = "_id",
  list = "",
): Page<T> {
  const shown = rows.slice(0, limit);
  const last = shown.at(-1);
  const more = rows.length > limit && last !== undefined;
  return {
    items: shown.map(view),
    nextCursor: more ? encodeCursor(String(partOf(last, key)), list) : null,
  };
}

/** For views that need data of the whole page. */
export const mapPage = <D, T>(
  { items, nextCursor }: Page<D>,
  view: (item: D) => T,
): Page<T> => ({
  items: items.map(view),
  nextCursor,
});
export const identity = <D>(row: D): D => row;
