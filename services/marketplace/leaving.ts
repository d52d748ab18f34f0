/** Ends the quotes and jobs of people who leave. */
import type { Filter } from "mongodb";
import { stepJob } from "./jobs/change.ts";
import { cancel } from "./jobs/decisions.ts";
import { type JobDoc, type JobStatus, type Party, step } from "./jobs/model.ts";
import { stepQuote } from "./quotes/change.ts";
import { abandon } from "./quotes/decisions.ts";
import { OPEN, type QuoteDoc } from "./quotes/model.ts";
import { jobs, type MarketTx, quotes } from "./repository.ts";
import { SYSTEM } from "./system.ts";

/** The orders of a building go on, whoever leaves. */
export const PRIVATE = { forBuilding: { $ne: true } } as const;

const UNBEGUN: readonly JobStatus[] = ["payment_pending", "booked"];

/** @param side who leaves: customers get a refund by the policy, providers refund everything */
export async function endAffairs(
  tx: MarketTx,
  side: Exclude<Party, "manager">,
  whose: Filter<QuoteDoc> & Filter<JobDoc>,
  reason: string,
): Promise<void> {
  // Jobs come first, because unpaid ones reopen their quotes, which are then ended.
  const unbegun = { ...whose, status: { $in: [...UNBEGUN] } } as Filter<JobDoc>;
  for (const job of await jobs(tx).find(unbegun).toArray())
    await stepJob(tx, job, cancel(job, side, reason, tx.now), SYSTEM);
  const open = { ...whose, status: { $in: [...OPEN, "closed"] } } as Filter<QuoteDoc>;
  for (const quote of await quotes(tx).find(open).toArray())
    await stepQuote(tx, quote, abandon(quote, reason, tx.now), SYSTEM);
}

/** Work in progress can't be cancelled automatically, so a manager decides about the money. */
export async function handOver(
  tx: MarketTx,
  whose: Filter<JobDoc>,
  reason: string,
): Promise<void> {
  const begun = {
    ...whose,
    status: { $in: ["in_progress", "changes_requested"] as JobStatus[] },
  };
  for (const job of await jobs(tx).find(begun).toArray())
    await stepJob(tx, job, step(job, "disputed", { reason }, tx.now), SYSTEM);
}
