/**
 * Prevents overlapping jobs of one provider. Time is divided into numbered slots of 15 minutes, and each job stores a
 * reservation that lists its slots. A unique index on provider and slot rejects a second reservation of a slot, even if
 * two transactions race.
 */
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import { SLOT_MS, type Span } from "../quotes/decisions.ts";
import { HoursTakenError } from "./errors.ts";
import type { JobDoc } from "./model.ts";

export const CLAIMS = "claims";
export const claims = declareCollection<ReservationDoc>(CLAIMS);

export interface ReservationDoc {
  /** The id of the job that has reserved these 15-minute slots. */
  _id: string;
  providerId: string;
  slots: number[];
  /** The end of the job. A TTL index deletes the reservation one day after this time. */
  to: Date;
}

/** Returns the numbers of the 15-minute slots that a time span covers. Slots are counted from the Unix epoch. */
export function computeSlots({ from, to }: Span): number[] {
  const [first, end] = [
    Math.floor(from.getTime() / SLOT_MS),
    Math.ceil(to.getTime() / SLOT_MS),
  ];
  return Array.from({ length: end - first }, (_, index) => first + index);
}

/**
 * Reserves the provider's hours for a job. If another transaction reserves some of the same hours at the same moment,
 * the unique index makes one of the two transactions fail.
 * @throws HoursTakenError if another job has already reserved some of the hours
 */
export async function reserveHours(tx: Tx<"marketplace">, job: JobDoc): Promise<void> {
  const { _id, providerId, to } = job;
  const slots = computeSlots(job);
  const conflictingReservation = await claims(tx).findOne(
    { providerId, slots: { $in: slots } },
    { projection: { _id: 1 } },
  );
  if (conflictingReservation) throw new HoursTakenError();
  await claims(tx).insertOne({ _id, providerId, slots, to });
}

export const releaseHours = (tx: Tx<"marketplace">, { _id }: JobDoc) =>
  claims(tx).deleteOne({ _id });
