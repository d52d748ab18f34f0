/** Reads a series, and changes those of its bookings that permit the change. */
import type { Db } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import type { Names } from "#shared/directory/names";
import { type ActionContext, implement } from "#shared/domain/implement";
import { retryOnConflict } from "../../bookings/book.ts";
import { cancel, decideApproval } from "../../bookings/decisions.ts";
import { setTimer } from "../../bookings/timers.ts";
import { SeriesOverError } from "../../errors.ts";
import { publishStep } from "../../events.ts";
import { type BookingDoc, canSee, LIVE, viewBooking } from "../../model.ts";
import { namesOfBookings } from "../../names.ts";
import { bookings, saveBooking } from "../../repository.ts";

const viewSeries = (id: string, docs: readonly BookingDoc[], names: Names) => ({
  id,
  resourceId: docs[0]?.resourceId ?? "",
  bookings: docs.map((booking) => viewBooking(booking, names)),
});

/** @throws NotFoundError if the caller can't see any booking of the series */
function visible(
  docs: BookingDoc[],
  allowed: (booking: BookingDoc) => boolean,
): BookingDoc[] {
  const own = docs.filter(allowed);
  if (own.length === 0) throw new NotFoundError("The series");
  return own;
}

const findSeries = (db: Db, seriesId: string): Promise<BookingDoc[]> =>
  bookings(db)
    .find({ seriesId }, { sort: { from: 1 } })
    .toArray();

export const getSeries = implement("booking.getSeries", async (context) => {
  const { params, actor, store } = context;
  const docs = visible(await findSeries(store.db, params.id), (booking) =>
    canSee(actor, booking),
  );
  return viewSeries(params.id, docs, await namesOfBookings(context, docs));
});

interface Step {
  allowed: (booking: BookingDoc) => boolean;
  applies: (booking: BookingDoc, now: Date) => boolean;
  decide: (booking: BookingDoc, now: Date) => BookingDoc;
}
type Context = Pick<
  ActionContext<"booking.cancelSeries">,
  "store" | "call" | "actorOrNull"
> & {
  params: { id: string };
  actor: Actor;
};

/** @throws SeriesOverError if the change is not possible for any booking */
async function changeSeries(context: Context, { allowed, applies, decide }: Step) {
  const { params, actor, store } = context;
  const { id } = params;
  const names = await namesOfBookings(
    context,
    visible(await findSeries(store.db, id), allowed),
  );
  return retryOnConflict(store, async (tx) => {
    const found = await bookings(tx)
      .find({ seriesId: id }, { sort: { from: 1 } })
      .toArray();
    const before = visible(found, allowed);
    if (!before.some((booking) => applies(booking, tx.now))) throw new SeriesOverError();
    const after: BookingDoc[] = [];
    for (const booking of before) {
      const next = applies(booking, tx.now) ? decide(booking, tx.now) : booking;
      after.push(next);
      if (next === booking) continue;
      await saveBooking(tx, next);
      publishStep(tx, booking, next, actor.userId, true);
      await setTimer(tx, next);
    }
    return viewSeries(id, after, names);
  });
}

export const cancelSeries = implement("booking.cancelSeries", (context) =>
  changeSeries(context, {
    allowed: (booking) => canSee(context.actor, booking),
    applies: ({ status, from }, now) => LIVE.includes(status) && from > now,
    decide: (booking, now) => cancel(booking, context.actor, context.params.reason, now),
  }),
);

export const approveSeries = implement("booking.approveSeries", (context) =>
  changeSeries(context, {
    allowed: ({ buildingId }) => isManagerOf(context.actor, buildingId),
    applies: ({ status }) => status === "pending_approval",
    decide: (booking, now) => decideApproval(booking, "confirmed", null, now),
  }),
);
