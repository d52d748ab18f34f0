import type { HandlersOf } from "#backbone";
import { forgetName } from "#shared/directory/follow";
import { cancelAll } from "../bookings/cancel-all.ts";
import type { FeedDoc } from "../feeds/feed.ts";
import type { BookingDoc } from "../model.ts";
import { BOOKINGS, FEEDS } from "../repository.ts";
import { WAITING } from "../waiting/freed.ts";
import { waitNoMore } from "../waiting/offers.ts";
import type { WaitingDoc } from "../waiting/waitlist-entry.ts";

export const onUserDeleted = {
  /** Cancels the person's future bookings and keeps the past ones under "former resident". */
  "user.deleted": async ({ payload: { userId } }, tx) => {
    await forgetName(tx, userId);
    const bookings = tx.collection<BookingDoc>(BOOKINGS);
    const own = (
      await bookings.find({ userId }, { projection: { _id: 1 } }).toArray()
    ).map(({ _id }) => _id);
    // First, so that the events of the cancellations do not name the person.
    await bookings.updateMany(
      { userId },
      { $set: { userId: null, unitId: null, reason: null }, $unset: { quota: "" } },
    );
    await cancelAll(tx, { _id: { $in: own } }, "The account was deleted.");
    await bookings.updateMany({ bookedBy: userId }, { $unset: { bookedBy: "" } });
    await tx.collection<FeedDoc>(FEEDS).deleteMany({ userId });
    await waitNoMore(tx, { userId });
    await tx.collection<WaitingDoc>(WAITING).deleteMany({ userId });
  },
} satisfies HandlersOf<"booking">;
