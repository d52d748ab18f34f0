/** Schedules the job that offers a freed time to the people on the waiting list. */

import type { Tx } from "#backbone";
import { DAY_MS, earlier, later } from "#backbone/basics";
import { declareCollection } from "#shared/mongo/collection";
import type { Span } from "../bookings/period.ts";
import type { WaitlistEntryDoc } from "./waitlist-entry.ts";

export const waitlist = declareCollection<WaitlistEntryDoc>("waiting");
export const OFFER_JOB_KIND = "offer";

export interface FreedTime extends Span {
  resourceId: string;
}

/**
 * When a time becomes free, waiting-list entries up to this far before and after it are checked too. They may have been
 * blocked only by the gap (buffer) that is kept free around a booking, and a day is longer than any buffer.
 */
const SEARCH_MARGIN_MS = DAY_MS;

/** Builds the filter for the waiting-list entries that the freed time may have made bookable. */
export const buildCandidateFilter = ({ resourceId, from, to }: FreedTime) => ({
  resourceId,
  status: "waiting" as const,
  from: { $lt: later(to, SEARCH_MARGIN_MS) },
  to: { $gt: earlier(from, SEARCH_MARGIN_MS) },
});

/**
 * Schedules the job that offers the freed time to the waiting list, if anybody waits for a time near it.
 * @param key identifies the change that freed the time, so that each change creates only one job
 */
export async function offerFreedTime(
  tx: Tx<"booking">,
  freedTime: FreedTime,
  key: string,
): Promise<void> {
  const { resourceId, from, to } = freedTime;
  const candidate = await waitlist(tx).findOne(buildCandidateFilter(freedTime));
  if (candidate)
    await tx.schedule({ kind: OFFER_JOB_KIND, key, data: { resourceId, from, to } });
}
