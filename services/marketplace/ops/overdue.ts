/** Finds marketplace jobs whose automatic change of status is overdue, because the timer was lost or keeps failing. */
import type { Filter } from "mongodb";
import { DAY_MS, MINUTE_MS } from "#backbone/basics";
import {
  AUTO_COMPLETE_DAYS,
  AUTO_DISPUTE_DAYS,
  type JobDoc,
  PAYMENT_GRACE_MINUTES,
} from "../jobs/model.ts";

/** How late a timer must be for its job to count as stuck. A healthy timer runs within seconds of its due time. */
const GRACE_MS = 10 * MINUTE_MS;

/**
 * Builds the filter for jobs whose automatic change of status is more than 10 minutes overdue. The deadlines must match
 * those in `computeNextTransition`.
 */
export function buildOverdueFilter(now: Date): Filter<JobDoc> {
  const olderThan = (ms: number) => ({ $lt: new Date(now.getTime() - GRACE_MS - ms) });
  return {
    $or: [
      {
        status: "payment_pending",
        payBefore: olderThan(PAYMENT_GRACE_MINUTES * MINUTE_MS),
      },
      {
        status: { $in: ["booked", "in_progress"] },
        to: olderThan(AUTO_DISPUTE_DAYS * DAY_MS),
      },
      { status: "delivered", stepAt: olderThan(AUTO_COMPLETE_DAYS * DAY_MS) },
      { status: "changes_requested", stepAt: olderThan(AUTO_DISPUTE_DAYS * DAY_MS) },
    ],
  };
}
