import type { HandlersOf } from "#backbone";
import { forgetName } from "#shared/directory/follow";
import { REASONS } from "#shared/reasons";
import { cancelAll } from "../bookings/cancel-all.ts";
import { bookings, feeds } from "../repository.ts";
import { waiting } from "../waiting/freed.ts";
import { waitNoMore } from "../waiting/offers.ts";

export const onUserDeleted = {
  /** Cancels the person's future bookings and keeps the past ones under "former resident". */
  "user.deleted": async ({ payload: { userId } }, tx) => {
    await forgetName(tx, userId);
    const own = (
      await bookings(tx)
        .find({ userId }, { projection: { _id: 1 } })
        .toArray()
    ).map(({ _id }) => _id);
    // First, so that the events of the cancellations do not name the person.
    await bookings(tx).updateMany(
      { userId },
      { $set: { userId: null, unitId: null, reason: null }, $unset: { quota: "" } },
    );
    await cancelAll(tx, { _id: { $in: own } }, REASONS.accountDeleted);
    await bookings(tx).updateMany({ bookedBy: userId }, { $unset: { bookedBy: "" } });
    await feeds(tx).deleteMany({ userId });
    await waitNoMore(tx, { userId });
    await waiting(tx).deleteMany({ userId });
  },
} satisfies HandlersOf<"booking">;
