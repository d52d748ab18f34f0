/** Implements cursor-based pagination for a MongoDB collection. */
import { createHash } from "node:crypto";
import type { Collection, Document, Filter, FindOptions, Sort } from "mongodb";
import {
  DEFAULT_LIMIT,
  decodeChange,
  decodeCursor,
  encodeChange,
  type Page,
  type PageRequest,
  toPage,
} from "../contracts/schema/paging.ts";

export interface FindPageOptions extends Pick<FindOptions, "projection"> {
  /**
   * The sort order. By default, the sort key is `_id`, a UUIDv7 that sorts by time of creation. Default: `newest`
   * first.
   */
  order?: "newest" | "oldest";
  /** A unique field to sort by instead of `_id`. */
  key?: string;
  /** The pattern of the sort key's values, if they are not UUIDs. A cursor whose value does not match is rejected. */
  form?: RegExp;
}

type ReadableCollection<D extends Document> = Pick<Collection<D>, "find" | "namespace">;

/**
 * Returns a short hash of the collection's name. It is added to each cursor, so that a cursor from another collection
 * is rejected instead of silently skipping items.
 */
const computeCursorSuffix = ({ namespace }: { namespace: string }): string =>
  `.${createHash("sha256").update(namespace).digest("base64url").slice(0, 6)}`;

/**
 * Returns one page of the matching documents, ordered by the sort key. If `updatedSince` is set, they are ordered by
 * `updatedAt` instead.
 */
export async function findPage<D extends Document & { _id: string }, T>(
  collection: ReadableCollection<D>,
  filter: Filter<D>,
  request: PageRequest,
  toView: (row: D) => T,
  { order = "newest", key = "_id", form: keyPattern, ...options }: FindPageOptions = {},
): Promise<Page<T>> {
  const { updatedSince } = request;
  if (updatedSince !== undefined)
    return findChangedPage(
      collection,
      filter,
      { ...request, updatedSince },
      toView,
      options,
    );
  const limit = request.limit ?? DEFAULT_LIMIT;
  const cursorSuffix = computeCursorSuffix(collection);
  const afterCursor =
    request.cursor === undefined
      ? {}
      : {
          [key]: {
            [order === "newest" ? "$lt" : "$gt"]: decodeCursor(
              request.cursor,
              keyPattern,
              cursorSuffix,
            ),
          },
        };
  const sort: Sort = { [key]: order === "newest" ? -1 : 1 };
  const rows = await collection
    .find({ $and: [filter, afterCursor] } as Filter<D>, {
      ...options,
      sort,
      limit: limit + 1,
    })
    .toArray();
  return toPage(rows as unknown as D[], limit, toView, key, cursorSuffix);
}

/**
 * Returns one page of the documents that have changed since `updatedSince`. The oldest change comes first, so a
 * document that changes while a client reads the pages moves to a later page.
 */
async function findChangedPage<D extends Document & { _id: string }, T>(
  collection: ReadableCollection<D>,
  filter: Filter<D>,
  { updatedSince, cursor, limit = DEFAULT_LIMIT }: PageRequest & { updatedSince: string },
  toView: (row: D) => T,
  options: Pick<FindOptions, "projection">,
): Promise<Page<T>> {
  const sinceFilter = { updatedAt: { $gte: new Date(updatedSince) } };
  const cursorSuffix = computeCursorSuffix(collection);
  const position = cursor === undefined ? undefined : decodeChange(cursor, cursorSuffix);
  const afterCursor = position && {
    updatedAt: { $gte: position.at },
    $or: [{ updatedAt: { $gt: position.at } }, { _id: { $gt: position.id } }],
  };
  const rows = (await collection
    .find(
      { $and: [filter, sinceFilter, ...(afterCursor ? [afterCursor] : [])] } as Filter<D>,
      {
        ...options,
        sort: { updatedAt: 1, _id: 1 },
        limit: limit + 1,
      },
    )
    .toArray()) as unknown as (D & { updatedAt: Date })[];
  const lastRow = rows.length > limit ? rows[limit - 1] : undefined;
  const nextCursor = lastRow
    ? encodeChange({ at: lastRow.updatedAt, id: lastRow._id }, cursorSuffix)
    : null;
  return { items: rows.slice(0, limit).map(toView), nextCursor };
}
