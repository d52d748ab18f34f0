/**
 * Cursor-based pagination. A page is `{ items, nextCursor }`. The cursor contains the sort key of the page's last item,
 * usually its `_id`, so reading the next page costs one index scan.
 */
import Type, { type TSchema } from "typebox";
import { InvalidInputError } from "../../util/errors/errors.ts";
import { getField } from "../../util/values/get-field.ts";
import { UUID } from "../../util/values/ids.ts";

export const DEFAULT_LIMIT = 20;
export const MAX_LIMIT = 100;

/** The schemas of `cursor` and `limit`, the parameters of every paginated list. */
export const pagingParams = {
  cursor: Type.Optional(
    Type.String({
      minLength: 1,
      // The limit is high because the sort key of some lists contains an email address.
      maxLength: 500,
      description: "`nextCursor` of the previous page.",
    }),
  ),
  limit: Type.Optional(
    Type.Integer({ minimum: 1, maximum: MAX_LIMIT, default: DEFAULT_LIMIT }),
  ),
};

/** The schema of `updatedSince`, the parameter with which a client fetches only the changes to a list. */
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
  /** If set, only items that have changed since this ISO 8601 time are returned. */
  updatedSince?: string | undefined;
}

/** The default pattern of the key in a cursor, because most lists are sorted by a UUID. */
const UUID_KEY_PATTERN = new RegExp(`^${UUID}$`);

/**
 * Encodes the sort key of a page's last item as an opaque cursor.
 * @param listName is included so that the cursor can't be used with another list
 */
export const encodeCursor = (lastKey: string, listName = ""): string =>
  Buffer.from(lastKey + listName).toString("base64url");

/**
 * Returns the sort key that `encodeCursor` has put into a cursor.
 * @param keyPattern the pattern that the list's keys match
 * @throws InvalidInputError if the cursor is malformed or belongs to another list
 */
export function decodeCursor(
  cursor: string,
  keyPattern: RegExp = UUID_KEY_PATTERN,
  listName = "",
): string {
  const text = Buffer.from(cursor, "base64url").toString();
  const key = text.endsWith(listName) ? text.slice(0, text.length - listName.length) : "";
  if (keyPattern.test(key) && encodeCursor(key, listName) === cursor) return key;
  throw new InvalidInputError(
    "The cursor is invalid: use nextCursor of the previous page.",
    {
      errors: [{ path: "/cursor", message: "is not a cursor of this list" }],
    },
  );
}

/**
 * A position in a list that is sorted by a time, usually that of the last change. The id orders items with the same
 * time.
 */
export interface Change {
  at: Date;
  id: string;
}
const CHANGE_KEY_PATTERN = new RegExp(`^\\d{1,15} ${UUID}$`);
export const encodeChange = ({ at: changedAt, id }: Change, listName: string): string =>
  encodeCursor(`${changedAt.getTime()} ${id}`, listName);
/**
 * Decodes a cursor that `encodeChange` has created.
 * @throws InvalidInputError if the cursor is malformed or belongs to another list
 */
export function decodeChange(cursor: string, listName: string): Change {
  const [changedAtMs = "", id = ""] = decodeCursor(
    cursor,
    CHANGE_KEY_PATTERN,
    listName,
  ).split(" ");
  return { at: new Date(Number(changedAtMs)), id };
}

/** Builds a page from a query's result. Query `limit + 1` rows, because the extra row shows that there is a next page. */
export function toPage<D extends { _id: string }, T>(
  rows: readonly D[],
  limit: number,
  toView: (row: D) => T,
  key = "_id",
  listName = "",
): Page<T> {
  const pageRows = rows.slice(0, limit);
  const lastRow = pageRows.at(-1);
  const hasNextPage = rows.length > limit && lastRow !== undefined;
  return {
    items: pageRows.map(toView),
    nextCursor: hasNextPage
      ? encodeCursor(String(getField(lastRow, key)), listName)
      : null,
  };
}

/**
 * Converts the items of a page, and keeps its cursor. Use it if the conversion needs data that is first loaded for the
 * whole page.
 */
export const mapPage = <D, T>(
  { items, nextCursor }: Page<D>,
  toView: (item: D) => T,
): Page<T> => ({
  items: items.map(toView),
  nextCursor,
});
export const identity = <D>(row: D): D => row;
