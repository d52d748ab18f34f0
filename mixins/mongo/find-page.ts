/** Reads one page of a collection by cursor. */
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
  /** By `_id`, which is a UUIDv7 and therefore sorts by time of creation. Default: newest first. */
  order?: "newest" | "oldest";
  /** Another unique field to sort by. */
  key?: string;
  /** Pattern of the keys, if they are not ids. Other cursors are refused. */
  form?: RegExp;
}

type Readable<D extends Document> = Pick<Collection<D>, "find" | "namespace">;

/** Part of the cursors, because a cursor of another list would silently skip items. */
const listOf = ({ namespace }: { namespace: string }): string =>
  `.${createHash("sha256").update(namespace).digest("base64url").slice(0, 6)}`;

/** Returns one page, ordered by key, or by time of change if `updatedSince` is set. */
export async function findPage<D extends Document & { _id: string }, T>(
  collection: Readable<D>,
  filter: Filter<D>,
  request: PageRequest,
  view: (row: D) => T,
  { order = "newest", key = "_id", form, ...options }: FindPageOptions = {},
): Promise<Page<T>> {
  const { updatedSince } = request;
  if (updatedSince !== undefined)
    return findChanged(collection, filter, { ...request, updatedSince }, view, options);
  const limit = request.limit ?? DEFAULT_LIMIT;
  const list = listOf(collection);
  const past =
    request.cursor === undefined
      ? {}
      : {
          [key]: {
            [order === "newest" ? "$lt" : "$gt"]: decodeCursor(
              request.cursor,
              form,
              list,
            ),
          },
        };
  const sort: Sort = { [key]: order === "newest" ? -1 : 1 };
  const rows = await collection
    .find({ $and: [filter, past] } as Filter<D>, { ...options, sort, limit: limit + 1 })
    .toArray();
  return toPage(rows as unknown as D[], limit, view, key, list);
}

/** Ordered by `updatedAt`, oldest first, so that a client that reads to the end has missed nothing. */
async function findChanged<D extends Document & { _id: string }, T>(
  collection: Readable<D>,
  filter: Filter<D>,
  { updatedSince, cursor, limit = DEFAULT_LIMIT }: PageRequest & { updatedSince: string },
  view: (row: D) => T,
  options: Pick<FindOptions, "projection">,
): Promise<Page<T>> {
  const since = { updatedAt: { $gte: new Date(updatedSince) } };
  const list = listOf(collection);
  const place = cursor === undefined ? undefined : decodeChange(cursor, list);
  const past = place && {
    updatedAt: { $gte: place.at },
    $or: [{ updatedAt: { $gt: place.at } }, { _id: { $gt: place.id } }],
  };
  const rows = (await collection
    .find({ $and: [filter, since, ...(past ? [past] : [])] } as Filter<D>, {
      ...options,
      sort: { updatedAt: 1, _id: 1 },
      limit: limit + 1,
    })
    .toArray()) as unknown as (D & { updatedAt: Date })[];
  const last = rows.length > limit ? rows[limit - 1] : undefined;
  const nextCursor = last
    ? encodeChange({ at: last.updatedAt, id: last._id }, list)
    : null;
  return { items: rows.slice(0, limit).map(view), nextCursor };
}
