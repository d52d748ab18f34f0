import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { inTurn } from "../../bookings/book.ts";
import { bookerFor } from "../../bookings/booker.ts";
import { makeBooking, type Wanted } from "../../bookings/make.ts";
import { readTime } from "../../bookings/period.ts";
import {
  QuotaReachedError,
  SeriesConflictsError,
  SeriesNotFreeError,
} from "../../errors.ts";
import { publishSeries } from "../../events.ts";
import { type BookingDoc, viewBooking } from "../../model.ts";
import { namesOfBookings } from "../../names.ts";
import { claims, findBookable } from "../../repository.ts";
import { type Conflict, conflictOf, datesOf, judge } from "../series.ts";

/** One transaction for all dates, so a series is created completely or not at all. */
export const createSeries = implement("booking.createSeries", async (context) => {
  const { params, actor, store, now } = context;
  const { resourceId, userId, skipConflicts = false, ...rhythm } = params;
  const resource = await findBookable(store.db, resourceId, actor);
  // Each booking would be held for minutes only and need its own payment. Cal.com and Skedda refuse this too.
  if (resource.price > 0) throw new SeriesNotFreeError();
  const dates = datesOf(rhythm, resource.timeZone).map((date) => ({
    date,
    verdict: judge(resource, date, now),
  }));
  const booker = await bookerFor(context, resource.buildingId, userId);
  const names = await namesOfBookings(context, [
    { ...booker, buildingId: resource.buildingId },
  ]);
  const seriesId = newId();
  const first = readTime(params.from, resource.timeZone, "from");
  return inTurn(store, resource, { from: first, to: first }, async (tx) => {
    const [made, skipped]: [BookingDoc[], Conflict[]] = [[], []];
    for (const { date, verdict } of dates) {
      if ("code" in verdict) skipped.push(verdict);
      else {
        const wanted = { id: newId(), resource, booker, span: verdict, seriesId };
        await tryBooking(tx, wanted).then(
          (booking) => made.push(booking),
          (error: unknown) => skipped.push(conflictOf(date, error)),
        );
      }
    }
    if (made.length === 0 || (skipped.length > 0 && !skipConflicts))
      throw new SeriesConflictsError(skipped, made.length);
    publishSeries(tx, seriesId, made, booker.userId);
    return {
      id: seriesId,
      resourceId,
      bookings: made.map((booking) => viewBooking(booking, names)),
      skipped,
    };
  });
});

/** If the quota does not permit a date, its time is released again. */
async function tryBooking(tx: Tx<"booking">, wanted: Wanted): Promise<BookingDoc> {
  try {
    return await makeBooking(tx, wanted);
  } catch (error) {
    if (error instanceof QuotaReachedError)
      await claims(tx).deleteOne({ _id: wanted.id });
    throw error;
  }
}
