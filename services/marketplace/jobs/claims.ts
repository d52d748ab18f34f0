/**
 * Prevents overlapping jobs of a provider. A job claims every quarter of an hour of its time as a number, and a unique
 * index over (provider, number) refuses a second claim, whatever was checked before.
 */
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import { GRID_MS, type Span } from "../quotes/decisions.ts";
import { HoursTakenError } from "./errors.ts";
import type { JobDoc } from "./model.ts";

export const CLAIMS = "claims";
export const claims = declareCollection<ClaimDoc>(CLAIMS);

export interface ClaimDoc {
  /** Id of the job. */
  _id: string;
  providerId: string;
  slots: number[];
  /** Used by the TTL index, which deletes claims of past jobs. */
  to: Date;
}

/** Numbers of the quarters of an hour since the epoch. */
export function slotsOf({ from, to }: Span): number[] {
  const [first, end] = [
    Math.floor(from.getTime() / GRID_MS),
    Math.ceil(to.getTime() / GRID_MS),
  ];
  return Array.from({ length: end - first }, (_, index) => first + index);
}

/** @throws HoursTakenError; a duplicate key if somebody else claims part of them at the same moment */
export async function claimHours(tx: Tx<"marketplace">, job: JobDoc): Promise<void> {
  const { _id, providerId, to } = job;
  const slots = slotsOf(job);
  const taken = await claims(tx).findOne(
    { providerId, slots: { $in: slots } },
    { projection: { _id: 1 } },
  );
  if (taken) throw new HoursTakenError();
  await claims(tx).insertOne({ _id, providerId, slots, to });
}

export const freeHours = (tx: Tx<"marketplace">, { _id }: JobDoc) =>
  claims(tx).deleteOne({ _id });
