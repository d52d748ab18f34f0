import type { HandlersOf } from "#backbone";
import { forgetName } from "#shared/directory/name-handlers";
import { REASONS } from "#shared/reasons";
import { cancelMatchingBookings } from "../bookings/cancel-all.ts";
import { bookings, feeds } from "../repository.ts";
import { waitlist } from "../waiting/freed.ts";
import { endWaitingEntries } from "../waiting/offers.ts";

export const onUserDeleted = {
  /**
   * Cancels the deleted user's active bookings, and removes their calendar feeds and waiting-list entries. All their
   * bookings are kept without the user's id, and are shown as those of a "former resident".
   */
  "user.deleted": async ({ payload: { userId } }, tx) => {
    await forgetName(tx, userId);
    const bookingIds = (
      await bookings(tx)
        .find({ userId }, { projection: { _id: 1 } })
        .toArray()
    ).map(({ _id }) => _id);
    // The bookings are anonymised before they are cancelled, so that the cancellation events don't name the person.
    await bookings(tx).updateMany(
      { userId },
      { $set: { userId: null, unitId: null, reason: null }, $unset: { quota: "" } },
    );
    await cancelMatchingBookings(
      tx,
      { _id: { $in: bookingIds } },
      REASONS.accountDeleted,
    );
    await bookings(tx).updateMany({ bookedBy: userId }, { $unset: { bookedBy: "" } });
    await feeds(tx).deleteMany({ userId });
    await endWaitingEntries(tx, { userId });
    await waitlist(tx).deleteMany({ userId });
  },
} satisfies HandlersOf<"booking">;
