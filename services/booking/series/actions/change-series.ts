/**
 * The actions that read, cancel and approve a series of bookings. A change skips the bookings to which it doesn't
 * apply, such as past ones.
 */
import type { Db } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import type { Names } from "#shared/directory/names";
import { type ActionContext, implement } from "#shared/domain/implement";
import { approve, cancel } from "../../bookings/decisions.ts";
import { retryOnConflict } from "../../bookings/reserve.ts";
import { setTimer } from "../../bookings/timers.ts";
import { SeriesOverError } from "../../errors.ts";
import { publishStatusChange } from "../../events.ts";
import { ACTIVE_STATUSES, type BookingDoc, canSee, viewBooking } from "../../model.ts";
import { loadBookingNames } from "../../names.ts";
import { bookings, findResource, saveBooking } from "../../repository.ts";
import { isClosedDuring } from "../../resources/affected-bookings.ts";

const viewSeries = (id: string, bookingDocs: readonly BookingDoc[], names: Names) => ({
  id,
  resourceId: bookingDocs[0]?.resourceId ?? "",
  bookings: bookingDocs.map((booking) => viewBooking(booking, names)),
});

/**
 * Returns the bookings of a series that the caller may access.
 * @throws NotFoundError if the caller may access none of them
 */
function filterAllowed(
  bookingDocs: BookingDoc[],
  isAllowed: (booking: BookingDoc) => boolean,
): BookingDoc[] {
  const allowedBookings = bookingDocs.filter(isAllowed);
  if (allowedBookings.length === 0) throw new NotFoundError("The series");
  return allowedBookings;
}

const findSeries = (db: Db, seriesId: string): Promise<BookingDoc[]> =>
  bookings(db)
    .find({ seriesId }, { sort: { from: 1 } })
    .toArray();

export const getSeries = implement("booking.getSeries", async (context) => {
  const { params, actor, store } = context;
  const bookingDocs = filterAllowed(await findSeries(store.db, params.id), (booking) =>
    canSee(actor, booking),
  );
  return viewSeries(params.id, bookingDocs, await loadBookingNames(context, bookingDocs));
});

interface SeriesChange {
  isAllowed: (booking: BookingDoc) => boolean;
  appliesTo: (booking: BookingDoc, now: Date) => boolean;
  decide: (booking: BookingDoc, now: Date) => BookingDoc;
}
type Context = Pick<
  ActionContext<"booking.cancelSeries">,
  "store" | "call" | "actorOrNull"
> & {
  params: { id: string };
  actor: Actor;
};

/**
 * Changes all bookings of the series to which the change applies, in one transaction.
 * @throws SeriesOverError if the change applies to none of the bookings
 */
async function changeSeries(
  context: Context,
  { isAllowed, appliesTo, decide }: SeriesChange,
) {
  const { params, actor, store } = context;
  const { id } = params;
  const names = await loadBookingNames(
    context,
    filterAllowed(await findSeries(store.db, id), isAllowed),
  );
  return retryOnConflict(store, async (tx) => {
    const seriesBookings = await bookings(tx)
      .find({ seriesId: id }, { sort: { from: 1 } })
      .toArray();
    const before = filterAllowed(seriesBookings, isAllowed);
    if (!before.some((booking) => appliesTo(booking, tx.now)))
      throw new SeriesOverError();
    const after: BookingDoc[] = [];
    for (const booking of before) {
      const changedBooking = appliesTo(booking, tx.now)
        ? decide(booking, tx.now)
        : booking;
      after.push(changedBooking);
      if (changedBooking === booking) continue;
      await saveBooking(tx, changedBooking);
      publishStatusChange(tx, booking, changedBooking, actor.userId, true);
      await setTimer(tx, changedBooking);
    }
    return viewSeries(id, after, names);
  });
}

export const cancelSeries = implement("booking.cancelSeries", (context) =>
  changeSeries(context, {
    isAllowed: (booking) => canSee(context.actor, booking),
    appliesTo: ({ status, from }, now) => ACTIVE_STATUSES.includes(status) && from > now,
    decide: (booking, now) => cancel(booking, context.actor, context.params.reason, now),
  }),
);

/** Approves the waiting bookings, except those in a closed time. If only those are left, the request is rejected. */
export const approveSeries = implement("booking.approveSeries", async (context) => {
  const { params, actor, store } = context;
  const isAllowed = ({ buildingId }: BookingDoc): boolean =>
    isManagerOf(actor, buildingId);
  const series = filterAllowed(await findSeries(store.db, params.id), isAllowed);
  const resource = await findResource(store.db, series[0]?.resourceId ?? "", actor);
  const isWaiting = ({ status }: BookingDoc): boolean => status === "pending_approval";
  const isApprovable = (booking: BookingDoc): boolean =>
    isWaiting(booking) && !isClosedDuring(resource, booking);
  return changeSeries(context, {
    isAllowed,
    appliesTo: series.some(isApprovable) ? isApprovable : isWaiting,
    decide: (booking, now) => approve(booking, resource, now),
  });
});
