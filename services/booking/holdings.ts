/** What a person holds in the booking service. Anybody who lives or works in the building may keep it. */
import type { Holding } from "#shared/access/holdings";
import { REASONS } from "#shared/reasons";
import { cancelMatchingBookings } from "./bookings/cancel-all.ts";
import { ACTIVE_STATUSES } from "./model.ts";
import { bookings } from "./repository.ts";
import { waitlist } from "./waiting/freed.ts";
import { ACTIVE_ENTRIES, endWaitingEntries } from "./waiting/offers.ts";

export const buildFutureFilter = (now: Date) => ({
  status: { $in: [...ACTIVE_STATUSES] },
  from: { $gt: now },
});

// The places on waiting lists come first, so that a cancelled booking's time is not offered to the person who leaves.
export const holdings: Holding<"booking">[] = [
  {
    kind: "waiting",
    need: "community",
    list: (source, userIds) =>
      waitlist(source)
        .find({ userId: { $in: userIds }, ...ACTIVE_ENTRIES })
        .map(({ _id, userId, buildingId, resourceName, from }) => ({
          id: _id,
          userId,
          buildingId,
          title: resourceName,
          at: from,
        }))
        .toArray(),
    end: (tx, { userId, buildingId }) => endWaitingEntries(tx, { userId, buildingId }),
  },
  {
    kind: "booking",
    need: "community",
    list: (source, userIds, now) =>
      bookings(source)
        .find({ userId: { $in: userIds }, ...buildFutureFilter(now) })
        .map(({ _id, userId, buildingId, resourceName, from }) => ({
          id: _id,
          userId: userId ?? "",
          buildingId,
          title: resourceName,
          at: from,
        }))
        .toArray(),
    end: (tx, { userId, buildingId, leftUnitId }) =>
      cancelMatchingBookings(
        tx,
        { userId, buildingId, from: { $gt: tx.now } },
        leftUnitId ? REASONS.residencyEnded : REASONS.roleEnded,
      ),
    keep: (tx, { userId, buildingId, unitIds }) =>
      bookings(tx).updateMany(
        {
          userId,
          buildingId,
          from: { $gt: tx.now },
          unitId: { $nin: [null, ...unitIds] },
        },
        { $set: { unitId: unitIds[0] ?? null } },
      ),
  },
];
