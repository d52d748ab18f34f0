import type { Db, Filter } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import {
  DEFAULT_LIMIT,
  decodeChange,
  encodeChange,
  identity,
  mapPage,
  type Page,
  type PageRequest,
} from "#backbone/contracts";
import { type Actor, isResidentOf, isStaffOf, visibleTo } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { type BookingDoc, viewBooking } from "../../model.ts";
import { loadBookingNames } from "../../names.ts";
import { bookings } from "../../repository.ts";

export const list = implement("booking.list", async (context) => {
  const { params, actor, reads, store, now } = context;
  const { buildingId, resourceId, status, statuses, from, to, upcoming } = params;
  const filter: Filter<BookingDoc> = {
    ...buildVisibilityFilter(actor, buildingId),
    ...(resourceId !== undefined && { resourceId }),
    ...(status !== undefined && { status }),
    ...(statuses !== undefined && { $and: [{ status: { $in: statuses } }] }),
    ...(from !== undefined && { to: { $gt: new Date(from) } }),
    ...(to !== undefined && { from: { $lt: new Date(to) } }),
  };
  const fullFilter = upcoming ? { $and: [filter, { to: { $gt: now } }] } : filter;
  const page =
    upcoming && params.updatedSince === undefined
      ? await findPageByStart(store.db, fullFilter, params)
      : await reads.page(fullFilter, params, identity<BookingDoc>);
  const names = await loadBookingNames(context, page.items);
  return mapPage(page, (booking) => viewBooking(booking, names));
});

const START_CURSOR_SUFFIX = ".start";

/**
 * Loads one page of bookings in the order of their start. Several bookings can start at the same time, so the cursor
 * holds both the start and the id.
 */
async function findPageByStart(
  db: Db,
  filter: Filter<BookingDoc>,
  { cursor, limit = DEFAULT_LIMIT }: PageRequest,
): Promise<Page<BookingDoc>> {
  const position =
    cursor === undefined ? undefined : decodeChange(cursor, START_CURSOR_SUFFIX);
  const afterCursor = position && {
    $or: [
      { from: { $gt: position.at } },
      { from: position.at, _id: { $gt: position.id } },
    ],
  };
  const rows = await bookings(db)
    .find(
      { $and: [filter, afterCursor ?? {}] },
      { sort: { from: 1, _id: 1 }, limit: limit + 1 },
    )
    .toArray();
  const last = rows.length > limit && rows[limit - 1];
  return {
    items: rows.slice(0, limit),
    nextCursor: last
      ? encodeChange({ at: last.from, id: last._id }, START_CURSOR_SUFFIX)
      : null,
  };
}

/**
 * Returns the query filter for the bookings that the actor may see.
 * @throws NotFoundError if `buildingId` is given and the actor neither lives nor works there
 */
function buildVisibilityFilter(
  actor: Actor,
  buildingId: string | undefined,
): Filter<BookingDoc> {
  if (buildingId === undefined) return visibleTo(actor, "userId");
  if (isStaffOf(actor, buildingId)) return { buildingId };
  if (isResidentOf(actor, buildingId)) return { buildingId, userId: actor.userId };
  throw new NotFoundError("The building");
}
