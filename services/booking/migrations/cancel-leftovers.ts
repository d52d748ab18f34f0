/**
 * Cancels the bookings that releases up to 2.0.0 have left to people who were removed from the staff, and tells the
 * managers. A job for each person does the work, because it must ask for their reasons.
 */
import { type JobKind, untilDone } from "#backbone";
import { WITHOUT_DEADLINE } from "#backbone/support";
import { reviewHoldings } from "#shared/access/holdings";
import type { DomainMigration } from "#shared/domain/parts";
import { SYSTEM_ACTOR } from "../bookings/timers.ts";
import { buildFutureFilter, holdings } from "../holdings.ts";
import { bookings } from "../repository.ts";
import { waitlist } from "../waiting/freed.ts";
import { ACTIVE_ENTRIES } from "../waiting/offers.ts";

const JOB_KIND = "cancel-leftovers";
type Person = { userId: string; buildingId: string };

export const scheduleLeftoverCheck: DomainMigration<"booking"> = async (db, _, store) => {
  // Only staff book without a unit.
  const findStaff = (filter: object) => [
    { $match: { ...filter, unitId: null, userId: { $ne: null } } },
    { $group: { _id: { userId: "$userId", buildingId: "$buildingId" } } },
  ];
  const now = await store.inTransaction(async (tx) => tx.now);
  for (const cursor of [
    bookings(db).aggregate<{ _id: Person }>(
      findStaff(buildFutureFilter(now)),
      WITHOUT_DEADLINE,
    ),
    waitlist(db).aggregate<{ _id: Person }>(findStaff(ACTIVE_ENTRIES), WITHOUT_DEADLINE),
  ])
    for (const { _id: data } of await cursor.toArray()) {
      const key = `${data.userId}/${data.buildingId}`;
      await store.inTransaction((tx) => tx.reschedule({ kind: JOB_KIND, key, data }));
    }
};

export const cancelLeftoversJob: JobKind<"booking", Person> = {
  kind: JOB_KIND,
  run:
    async ({ data }, { call }) =>
    async (tx) => {
      const countBookings = () =>
        bookings(tx).countDocuments({ ...data, ...buildFutureFilter(tx.now) });
      const countBefore = await countBookings();
      const loss = { ...data, actorId: SYSTEM_ACTOR, lostAt: tx.now };
      await reviewHoldings(tx, call, holdings, loss);
      const count = countBefore - (await countBookings());
      if (count > 0) tx.publish("booking.leftovers_cancelled", { ...data, count });
    },
  ...untilDone,
};
