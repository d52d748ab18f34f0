/** Offers released time to the people on the waiting list, one after the other. */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { AppError } from "#backbone/basics";
import { claimSpan, takeQuota } from "../bookings/book.ts";
import { checkSpan } from "../bookings/period.ts";
import { publishOffer } from "../events.ts";
import { claims, resources } from "../repository.ts";
import type { BookableDoc } from "../resources/resource.ts";
import { type Freed, hopeful, OFFER, offerFreed, waiting } from "./freed.ts";
import { lapse, lapsesAt, leave, offer, type WaitingDoc } from "./waitlist-entry.ts";

const LAPSE = "waiting";
/** A single cancellation can't make room for more than this. */
const MOST = 100;

export async function saveWaiting(
  tx: Tx<"booking">,
  { _id, ...fields }: WaitingDoc,
): Promise<void> {
  const closed = fields.open === undefined && { $unset: { open: "" as const } };
  await waiting(tx).updateOne({ _id }, { $set: fields, ...closed });
  await setLapse(tx, { _id, ...fields });
}

/** Sets the timer for the end of an entry, replacing the previous one. */
export async function setLapse(tx: Tx<"booking">, entry: WaitingDoc): Promise<void> {
  const job = { kind: LAPSE, key: entry._id };
  const dueAt = lapsesAt(entry);
  if (dueAt) await tx.reschedule({ ...job, data: { waitingId: entry._id }, dueAt });
  else await tx.unschedule(job);
}

/** Releases the time that was held for the entry. */
export async function release(tx: Tx<"booking">, entry: WaitingDoc): Promise<void> {
  const { deletedCount } = await claims(tx).deleteOne({ _id: entry._id });
  if (deletedCount > 0) await offerFreed(tx, entry, `${entry._id}/${entry.version}`);
}

/** Ends the waiting-list entries of people who have left. */
export async function waitNoMore(
  tx: Tx<"booking">,
  who: { userId: string; buildingId?: string },
): Promise<void> {
  const open = { ...who, status: { $in: ["waiting" as const, "offered" as const] } };
  for (const entry of await waiting(tx).find(open).toArray()) {
    await saveWaiting(tx, leave(entry, tx.now));
    await release(tx, entry);
  }
}

export const offerJob: JobKind<"booking", Freed> = {
  kind: OFFER,
  run:
    async ({ data }): Promise<Settle<"booking">> =>
    async (tx) => {
      const resource = await resources(tx).findOne({ _id: data.resourceId });
      if (resource?.status !== "active") return;
      const first = { sort: { _id: 1 }, limit: MOST } as const;
      for (const entry of await waiting(tx).find(hopeful(data), first).toArray())
        await tryOffer(tx, resource, entry);
    },
  ...untilDone,
};

/** Skips people who can't book the time because of the rules or their quota. */
async function tryOffer(
  tx: Tx<"booking">,
  resource: BookableDoc,
  entry: WaitingDoc,
): Promise<void> {
  try {
    const span = checkSpan(resource, entry, tx.now);
    if (resource.quotaPerWeek !== null) await takeQuota(tx, resource, entry);
    await claimSpan(tx, entry._id, resource, span);
  } catch (error) {
    if (error instanceof AppError) return;
    throw error;
  }
  const held = offer(entry, tx.now);
  await saveWaiting(tx, held);
  publishOffer(tx, held, held.offeredUntil);
}

export const lapseJob: JobKind<"booking", { waitingId: string }> = {
  kind: LAPSE,
  run:
    async ({ data }): Promise<Settle<"booking">> =>
    async (tx) => {
      const entry = await waiting(tx).findOne({ _id: data.waitingId });
      const dueAt = entry && lapsesAt(entry);
      if (!dueAt) return;
      if (dueAt > tx.now) return setLapse(tx, entry);
      await saveWaiting(tx, lapse(entry, tx.now));
      await release(tx, entry);
    },
  ...untilDone,
};
