/** When time becomes free, a job offers it to the first person on the waiting list. */

import type { Tx } from "#backbone";
import { DAY_MS, earlier, later } from "#backbone/basics";
import { declareCollection } from "#shared/mongo/collection";
import type { Span } from "../bookings/period.ts";
import type { WaitingDoc } from "./waitlist-entry.ts";

export const waiting = declareCollection<WaitingDoc>("waiting");
export const OFFER = "offer";

export interface Freed extends Span {
  resourceId: string;
}

/** Longer than any buffer. */
const AROUND_MS = DAY_MS;

/** Waiting-list entries that may now be possible. */
export const hopeful = ({ resourceId, from, to }: Freed) => ({
  resourceId,
  status: "waiting" as const,
  from: { $lt: later(to, AROUND_MS) },
  to: { $gt: earlier(from, AROUND_MS) },
});

/** @param key identifies the cause, so that it creates only one job */
export async function offerFreed(
  tx: Tx<"booking">,
  freed: Freed,
  key: string,
): Promise<void> {
  const { resourceId, from, to } = freed;
  const somebody = await waiting(tx).findOne(hopeful(freed));
  if (somebody) await tx.schedule({ kind: OFFER, key, data: { resourceId, from, to } });
}
