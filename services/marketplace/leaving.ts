/** Ends the quotes and jobs of a customer or provider who moves out or deletes their account. */
import type { Filter } from "mongodb";
import { saveJobTransition } from "./jobs/change.ts";
import { cancel } from "./jobs/decisions.ts";
import {
  isAwaitingProvider,
  type JobDoc,
  type JobStatus,
  type Party,
  withStatus,
} from "./jobs/model.ts";
import { saveQuoteTransition } from "./quotes/change.ts";
import { withdrawAutomatically } from "./quotes/decisions.ts";
import { OPEN_STATUSES, type QuoteDoc } from "./quotes/model.ts";
import { jobs, type MarketTx, quotes } from "./repository.ts";
import { SYSTEM_ACTOR_ID } from "./system.ts";

/**
 * Matches the quotes and jobs whose customer is a person, not a building. A building's orders continue when the person
 * who placed them leaves.
 */
export const PRIVATE_ORDERS = { forBuilding: { $ne: true } } as const;

export const NOT_STARTED_JOBS = { status: { $in: ["payment_pending", "booked"] } };
export const UNDECIDED_QUOTES = { status: { $in: [...OPEN_STATUSES, "closed"] } };

/**
 * Cancels the person's jobs that have not begun, and withdraws their undecided quotes.
 * @param side the side that the person is on. If the customer leaves, the cancellation policy determines the refund, but
 * a job whose time has begun becomes a dispute, because the provider may not have come. If the provider leaves, the
 * customer gets the full amount back.
 */
export async function cancelOpenOrders(
  tx: MarketTx,
  side: Exclude<Party, "manager">,
  personFilter: Filter<QuoteDoc> & Filter<JobDoc>,
  reason: string,
): Promise<void> {
  // Jobs are cancelled first, because cancelling an unpaid job reopens its quote, which the second loop then withdraws.
  const notStartedJobs = { ...personFilter, ...NOT_STARTED_JOBS } as Filter<JobDoc>;
  for (const job of await jobs(tx).find(notStartedJobs).toArray()) {
    const after =
      side === "customer" && isAwaitingProvider(job, tx.now)
        ? withStatus(job, "disputed", { reason }, tx.now)
        : cancel(job, side, reason, tx.now);
    await saveJobTransition(tx, job, after, SYSTEM_ACTOR_ID);
  }
  const openQuotes = { ...personFilter, ...UNDECIDED_QUOTES } as Filter<QuoteDoc>;
  for (const quote of await quotes(tx).find(openQuotes).toArray())
    await saveQuoteTransition(
      tx,
      quote,
      withdrawAutomatically(quote, reason, tx.now),
      SYSTEM_ACTOR_ID,
    );
}

/**
 * Marks the matching jobs as disputed if they are in progress or the customer has requested changes. The work is partly
 * done, so a manager must decide who gets the money.
 */
export async function disputeStartedJobs(
  tx: MarketTx,
  personFilter: Filter<JobDoc>,
  reason: string,
): Promise<void> {
  const startedJobs = {
    ...personFilter,
    status: { $in: ["in_progress", "changes_requested"] as JobStatus[] },
  };
  for (const job of await jobs(tx).find(startedJobs).toArray())
    await saveJobTransition(
      tx,
      job,
      withStatus(job, "disputed", { reason }, tx.now),
      SYSTEM_ACTOR_ID,
    );
}
