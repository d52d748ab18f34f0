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
import { namesOfBookings } from "../../names.ts";
import { bookings } from "../../repository.ts";

export const list = implement("booking.list", async (context) => {
  const { params, actor, reads, store, now } = context;
  const { buildingId, resourceId, status, statuses, from, to, upcoming } = params;
  const filter: Filter<BookingDoc> = {
    ...visible(actor, buildingId),
    ...(resourceId !== undefined && { resourceId }),
    ...(status !== undefined && { status }),
    ...(statuses !== undefined && { $and: [{ status: { $in: statuses } }] }),
    ...(from !== undefined && { to: { $gt: new Date(from) } }),
    ...(to !== undefined && { from: { $lt: new Date(to) } }),
  };
  const wanted = upcoming ? { $and: [filter, { to: { $gt: now } }] } : filter;
  const page =
    upcoming && params.updatedSince === undefined
      ? await findByStart(store.db, wanted, params)
      : await reads.page(wanted, params, identity<BookingDoc>);
  const names = await namesOfBookings(context, page.items);
  return mapPage(page, (booking) => viewBooking(booking, names));
});

const BY_START = ".start";

/** Bookings can start at the same time, so the cursor holds both the start and the id. */
async function findByStart(
  db: Db,
  filter: Filter<BookingDoc>,
  { cursor, limit = DEFAULT_LIMIT }: PageRequest,
): Promise<Page<BookingDoc>> {
  const seen = cursor === undefined ? undefined : decodeChange(cursor, BY_START);
  const later = seen && {
    $or: [{ from: { $gt: seen.at } }, { from: seen.at, _id: { $gt: seen.id } }],
  };
  const rows = await bookings(db)
    .find(
      { $and: [filter, later ?? {}] },
      { sort: { from: 1, _id: 1 }, limit: limit + 1 },
    )
    .toArray();
  const last = rows.length > limit && rows[limit - 1];
  return {
    items: rows.slice(0, limit),
    nextCursor: last ? encodeChange({ at: last.from, id: last._id }, BY_START) : null,
  };
}

/** The permission filter of the query. @throws NotFoundError unless it is one of the caller's buildings */
function visible(actor: Actor, buildingId: string | undefined): Filter<BookingDoc> {
  if (buildingId === undefined) return visibleTo(actor, "userId");
  if (isStaffOf(actor, buildingId)) return { buildingId };
  if (isResidentOf(actor, buildingId)) return { buildingId, userId: actor.userId };
  throw new NotFoundError("The building");
}
