/**
 * Handles the bookings that don't fit a changed resource, for example after its opening hours were shortened. The
 * manager must decide whether these bookings are kept or cancelled.
 */

import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import type { NameContext } from "#shared/directory/names";
import { applyCancellation } from "../bookings/decisions.ts";
import { setTimer } from "../bookings/timers.ts";
import { BookingsAffectedError, CancelReasonMissingError } from "../errors.ts";
import { publishKept, publishReopened, publishStatusChange } from "../events.ts";
import { ACTIVE_STATUSES, type BookingDoc } from "../model.ts";
import { loadBookingNames } from "../names.ts";
import { bookings, saveBooking } from "../repository.ts";
import {
  isAffectedByChange,
  isClosedDuring,
  keepsOpeningTimes,
  viewAffected,
} from "./affected-bookings.ts";
import type { BookableResourceDoc } from "./resource.ts";

const JOB_KIND = "close";
/** The number of bookings that one background job cancels in its transaction. */
const BATCH_SIZE = 50;
/** The maximum number of affected bookings that `BookingsAffectedError` lists. */
const MAX_LISTED_BOOKINGS = 100;

export interface AffectedBookingsDecision {
  affected: "keep" | "cancel" | undefined;
  reason: string | undefined;
  actorId: string;
}

interface JobData {
  bookingIds: string[];
  reason: string;
}

const filterAffected = (
  candidates: readonly BookingDoc[],
  before: BookableResourceDoc,
  after: BookableResourceDoc,
): BookingDoc[] =>
  candidates.filter((booking) => isAffectedByChange(before, after, booking));

const buildFutureFilter = ({ _id: resourceId }: BookableResourceDoc, now: Date) => ({
  resourceId,
  from: { $gt: now },
  status: { $in: [...ACTIVE_STATUSES] },
});

/**
 * Checks that the change of the resource affects no future booking. Call it if the manager has not said what should
 * happen to such bookings.
 * @throws BookingsAffectedError, which lists the affected bookings
 */
export async function checkNoneAffected(
  context: NameContext,
  before: BookableResourceDoc,
  after: BookableResourceDoc,
  now: Date,
): Promise<void> {
  if (keepsOpeningTimes(before, after)) return;
  const futureBookings = await bookings(context.store.db)
    .find(buildFutureFilter(after, now), { sort: { from: 1 } })
    .toArray();
  const affectedBookings = filterAffected(futureBookings, before, after);
  if (affectedBookings.length === 0) return;
  const listedBookings = affectedBookings.slice(0, MAX_LISTED_BOOKINGS);
  const names = await loadBookingNames(context, listedBookings);
  throw new BookingsAffectedError(
    listedBookings.map(viewAffected(names)),
    affectedBookings.length,
  );
}

/**
 * Applies the manager's choice to the bookings that the change of the resource affects. The holders of kept bookings
 * are told, and the other bookings are cancelled by background jobs.
 * @throws CancelReasonMissingError if bookings are to be cancelled and no reason is given
 */
export async function handleAffected(
  tx: Tx<"booking">,
  before: BookableResourceDoc,
  after: BookableResourceDoc,
  { affected, reason, actorId }: AffectedBookingsDecision,
): Promise<void> {
  if (affected === undefined || keepsOpeningTimes(before, after)) return;
  const futureBookings = await bookings(tx)
    .find(buildFutureFilter(after, tx.now))
    .toArray();
  const affectedBookings = filterAffected(futureBookings, before, after);
  if (affected === "keep") {
    for (const booking of affectedBookings)
      publishKept(tx, booking, reason ?? null, actorId);
    return;
  }
  if (affectedBookings.length === 0) return;
  if (reason === undefined) throw new CancelReasonMissingError();
  const ids = affectedBookings.map(({ _id }) => _id);
  const batches = Array.from({ length: Math.ceil(ids.length / BATCH_SIZE) }, (_, index) =>
    ids.slice(index * BATCH_SIZE, (index + 1) * BATCH_SIZE),
  );
  await tx.schedule(
    ...batches.map((bookingIds, index) => {
      const data: JobData = { bookingIds, reason };
      return { kind: JOB_KIND, key: `${after._id}/${after.version}/${index}`, data };
    }),
  );
}

/** Tells the holders of bookings in a closed time if the change opens the resource for all of that time. */
export async function announceReopening(
  tx: Tx<"booking">,
  before: BookableResourceDoc,
  after: BookableResourceDoc,
  actorId: string,
): Promise<void> {
  if (keepsOpeningTimes(before, after)) return;
  for (const booking of await bookings(tx)
    .find(buildFutureFilter(after, tx.now))
    .toArray())
    if (isClosedDuring(before, booking) && !isClosedDuring(after, booking))
      publishReopened(tx, booking, actorId);
}

/**
 * The background job that cancels one batch of affected bookings. The full price is refunded, because the building is
 * responsible for the cancellation.
 */
export const cancelAffectedJob: JobKind<"booking", JobData> = {
  kind: JOB_KIND,
  run:
    async ({ data: { bookingIds, reason } }): Promise<Settle<"booking">> =>
    async (tx) => {
      const activeFilter = {
        _id: { $in: bookingIds },
        status: { $in: [...ACTIVE_STATUSES] },
        from: { $gt: tx.now },
      };
      for (const before of await bookings(tx).find(activeFilter).toArray()) {
        const after = applyCancellation(before, reason, true, tx.now);
        await saveBooking(tx, after);
        publishStatusChange(
          tx,
          before,
          after,
          tx.cause.actorId ?? "system:booking",
          true,
        );
        await setTimer(tx, after);
      }
    },
  ...untilDone,
};
