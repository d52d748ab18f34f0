import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { resolveBooker } from "../../bookings/booker.ts";
import { type BookingRequest, makeBooking } from "../../bookings/make.ts";
import { parseTime } from "../../bookings/period.ts";
import { inReservationTransaction } from "../../bookings/reserve.ts";
import {
  QuotaReachedError,
  SeriesConflictsError,
  SeriesNotFreeError,
} from "../../errors.ts";
import { publishSeries } from "../../events.ts";
import { type BookingDoc, viewBooking } from "../../model.ts";
import { loadBookingNames } from "../../names.ts";
import { claims, findActiveResource } from "../../repository.ts";
import {
  type Conflict,
  checkSeriesDate,
  listSeriesDates,
  toConflict,
} from "../series.ts";

/**
 * Books a resource on several dates in one transaction. If a date is unavailable, nothing is booked, unless the caller
 * has set `skipConflicts`.
 */
export const createSeries = implement("booking.createSeries", async (context) => {
  const { params, actor, store, now } = context;
  const { resourceId, userId, skipConflicts = false, ...recurrence } = params;
  const resource = await findActiveResource(store.db, resourceId, actor);
  // A resource with a price can't be booked as a series, because each booking would need its own payment within
  // minutes. The booking tools Cal.com and Skedda have the same rule.
  if (resource.price > 0) throw new SeriesNotFreeError();
  const dates = listSeriesDates(recurrence, resource.timeZone).map((date) => ({
    date,
    spanOrConflict: checkSeriesDate(resource, date, now),
  }));
  const booker = await resolveBooker(context, resource.buildingId, userId);
  const names = await loadBookingNames(context, [
    { ...booker, buildingId: resource.buildingId },
  ]);
  const seriesId = newId();
  const firstStart = parseTime(params.from, resource.timeZone, "from");
  return inReservationTransaction(
    store,
    resource,
    { from: firstStart, to: firstStart },
    async (tx) => {
      const [createdBookings, conflicts]: [BookingDoc[], Conflict[]] = [[], []];
      for (const { date, spanOrConflict } of dates) {
        if ("code" in spanOrConflict) conflicts.push(spanOrConflict);
        else {
          const request = {
            id: newId(),
            resource,
            booker,
            span: spanOrConflict,
            seriesId,
          };
          await tryBooking(tx, request).then(
            (booking) => createdBookings.push(booking),
            (error: unknown) => conflicts.push(toConflict(date, error)),
          );
        }
      }
      if (createdBookings.length === 0 || (conflicts.length > 0 && !skipConflicts))
        throw new SeriesConflictsError(conflicts, createdBookings.length);
      publishSeries(tx, seriesId, createdBookings, booker.userId);
      return {
        id: seriesId,
        resourceId,
        bookings: createdBookings.map((booking) => viewBooking(booking, names)),
        skipped: conflicts,
      };
    },
  );
});

/**
 * Creates one booking of the series. If the weekly quota is used up, the time that was just reserved is freed again,
 * because the transaction may still commit the other dates.
 */
async function tryBooking(
  tx: Tx<"booking">,
  request: BookingRequest,
): Promise<BookingDoc> {
  try {
    return await makeBooking(tx, request);
  } catch (error) {
    if (error instanceof QuotaReachedError)
      await claims(tx).deleteOne({ _id: request.id });
    throw error;
  }
}
