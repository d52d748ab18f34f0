/** Finds jobs whose automatic step is overdue because a timer was lost or keeps failing. */
import type { Filter } from "mongodb";
import { DAY_MS, MINUTE_MS } from "#backbone/basics";
import {
  ACCEPT_DAYS,
  type JobDoc,
  PAY_GRACE_MINUTES,
  SILENT_DAYS,
} from "../jobs/model.ts";

/** Timers run within seconds of their due time. */
const GRACE_MS = 10 * MINUTE_MS;

/** The same rule as `dueOf`, as a filter. */
export function overdueAt(now: Date): Filter<JobDoc> {
  const since = (ms: number) => ({ $lt: new Date(now.getTime() - GRACE_MS - ms) });
  return {
    $or: [
      { status: "payment_pending", payBefore: since(PAY_GRACE_MINUTES * MINUTE_MS) },
      { status: { $in: ["booked", "in_progress"] }, to: since(SILENT_DAYS * DAY_MS) },
      { status: "delivered", stepAt: since(ACCEPT_DAYS * DAY_MS) },
      { status: "changes_requested", stepAt: since(SILENT_DAYS * DAY_MS) },
    ],
  };
}
