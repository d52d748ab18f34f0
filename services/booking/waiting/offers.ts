/** Offers freed time to the people on the waiting list, in the order in which they joined. */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { AppError } from "#backbone/basics";
import { checkSpan } from "../bookings/period.ts";
import { findFreeQuotaKey, reserveTime } from "../bookings/reserve.ts";
import { publishOffer } from "../events.ts";
import { claims, resources } from "../repository.ts";
import { isAffectedByChange } from "../resources/affected-bookings.ts";
import type { BookableResourceDoc } from "../resources/resource.ts";
import {
  buildCandidateFilter,
  type FreedTime,
  OFFER_JOB_KIND,
  offerFreedTime,
  waitlist,
} from "./freed.ts";
import {
  expireEntry,
  getExpiryTime,
  markAsLeft,
  type WaitlistEntryDoc,
  withOffer,
} from "./waitlist-entry.ts";

const EXPIRY_JOB_KIND = "waiting";
/**
 * The maximum number of waiting-list entries that one job tries to offer a freed time to. One cancellation is not
 * expected to free enough time for more.
 */
const MAX_ENTRIES_PER_JOB = 100;

export async function saveWaitlistEntry(
  tx: Tx<"booking">,
  { _id, ...fields }: WaitlistEntryDoc,
): Promise<void> {
  const unsetKey = fields.open === undefined && { $unset: { open: "" as const } };
  await waitlist(tx).updateOne({ _id }, { $set: fields, ...unsetKey });
  await setExpiryTimer(tx, { _id, ...fields });
}

/**
 * Schedules the expiry of a waiting-list entry, and replaces its previous timer. If the entry has ended, the timer is
 * deleted.
 */
export async function setExpiryTimer(
  tx: Tx<"booking">,
  entry: WaitlistEntryDoc,
): Promise<void> {
  const job = { kind: EXPIRY_JOB_KIND, key: entry._id };
  const dueAt = getExpiryTime(entry);
  if (dueAt) await tx.reschedule({ ...job, data: { waitingId: entry._id }, dueAt });
  else await tx.unschedule(job);
}

/** Frees the time that was reserved for the entry's offer, if there is any, and offers it to the next person. */
export async function releaseOfferedTime(
  tx: Tx<"booking">,
  entry: WaitlistEntryDoc,
): Promise<void> {
  const { deletedCount } = await claims(tx).deleteOne({ _id: entry._id });
  if (deletedCount > 0) await offerFreedTime(tx, entry, `${entry._id}/${entry.version}`);
}

export const ACTIVE_ENTRIES = {
  status: { $in: ["waiting" as const, "offered" as const] },
};

/**
 * Ends a user's active waiting-list entries, in one building or in all. It is called when the user moves out or is
 * deleted.
 */
export async function endWaitingEntries(
  tx: Tx<"booking">,
  userFilter: { userId: string; buildingId?: string },
): Promise<void> {
  const activeEntriesFilter = { ...userFilter, ...ACTIVE_ENTRIES };
  for (const entry of await waitlist(tx).find(activeEntriesFilter).toArray()) {
    await saveWaitlistEntry(tx, markAsLeft(entry, tx.now));
    await releaseOfferedTime(tx, entry);
  }
}

/** Ends the offers for the times at which a changed resource is closed, because they can't be accepted any more. */
export async function endClosedOffers(
  tx: Tx<"booking">,
  before: BookableResourceDoc,
  after: BookableResourceDoc,
): Promise<void> {
  const offersFilter = { resourceId: after._id, status: "offered" as const };
  for (const entry of await waitlist(tx).find(offersFilter).toArray()) {
    if (!isAffectedByChange(before, after, entry)) continue;
    await saveWaitlistEntry(tx, expireEntry(entry, tx.now));
    await releaseOfferedTime(tx, entry);
  }
}

export const offerJob: JobKind<"booking", FreedTime> = {
  kind: OFFER_JOB_KIND,
  run:
    async ({ data }): Promise<Settle<"booking">> =>
    async (tx) => {
      const resource = await resources(tx).findOne({ _id: data.resourceId });
      if (resource?.status !== "active") return;
      const oldestFirst = { sort: { _id: 1 }, limit: MAX_ENTRIES_PER_JOB } as const;
      for (const entry of await waitlist(tx)
        .find(buildCandidateFilter(data), oldestFirst)
        .toArray())
        await tryOffer(tx, resource, entry);
    },
  ...untilDone,
};

/**
 * Reserves the entry's time and offers it to the waiting person. Does nothing if the time is still taken, breaks the
 * resource's rules, or would exceed the person's quota.
 */
async function tryOffer(
  tx: Tx<"booking">,
  resource: BookableResourceDoc,
  entry: WaitlistEntryDoc,
): Promise<void> {
  try {
    const span = checkSpan(resource, entry, tx.now);
    if (resource.quotaPerWeek !== null) await findFreeQuotaKey(tx, resource, entry);
    await reserveTime(tx, entry._id, resource, span);
  } catch (error) {
    if (error instanceof AppError) return;
    throw error;
  }
  const offeredEntry = withOffer(entry, tx.now);
  await saveWaitlistEntry(tx, offeredEntry);
  publishOffer(tx, offeredEntry, offeredEntry.offeredUntil);
}

export const expireEntryJob: JobKind<"booking", { waitingId: string }> = {
  kind: EXPIRY_JOB_KIND,
  run:
    async ({ data }): Promise<Settle<"booking">> =>
    async (tx) => {
      const entry = await waitlist(tx).findOne({ _id: data.waitingId });
      const dueAt = entry && getExpiryTime(entry);
      if (!dueAt) return;
      if (dueAt > tx.now) return setExpiryTimer(tx, entry);
      await saveWaitlistEntry(tx, expireEntry(entry, tx.now));
      await releaseOfferedTime(tx, entry);
    },
  ...untilDone,
};
