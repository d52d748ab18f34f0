/**
 * Handlers for an operator's decision about a stuck quote or job. `saga.resumed` retries the overdue step, and
 * `saga.compensated` cancels the order.
 */
import type { HandlersOf } from "#backbone";
import { saveJobTransition, setJobTimer } from "../jobs/change.ts";
import { cancelByOperator } from "../jobs/decisions.ts";
import { expireQuoteIfDue, saveQuoteTransition } from "../quotes/change.ts";
import { withdrawAutomatically } from "../quotes/decisions.ts";
import { OPEN_STATUSES } from "../quotes/model.ts";
import { jobs, type MarketTx, quotes } from "../repository.ts";
import { SYSTEM_ACTOR_ID } from "../system.ts";

const findQuote = (tx: MarketTx, _id: string) => quotes(tx).findOne({ _id });

export const onSaga = {
  "saga.resumed": async ({ payload: { subject } }, tx) => {
    if (subject.type !== "quote") return;
    const quote = await findQuote(tx, subject.id);
    const job = quote?.jobId && (await jobs(tx).findOne({ _id: quote.jobId }));
    // Restarts the job's timer instead of changing the job's status here. Unlike this handler, the timer checks for a
    // pending payment event before it cancels an unpaid job.
    if (job) await setJobTimer(tx, job);
    else await expireQuoteIfDue(tx, subject.id);
  },
  "saga.compensated": async ({ payload }, tx) => {
    const { subject, reason } = payload;
    if (subject.type !== "quote") return;
    const { jobId } = (await findQuote(tx, subject.id)) ?? {};
    let job = jobId ? await jobs(tx).findOne({ _id: jobId }) : null;
    for (const after of job ? cancelByOperator(job, reason, tx.now) : []) {
      if (job) await saveJobTransition(tx, job, after, SYSTEM_ACTOR_ID);
      job = after;
    }
    // Cancelling an unpaid job reopens its quote, so the quote is read again and withdrawn if it is open.
    const quote = await findQuote(tx, subject.id);
    if (quote && OPEN_STATUSES.includes(quote.status))
      await saveQuoteTransition(
        tx,
        quote,
        withdrawAutomatically(quote, reason, tx.now),
        SYSTEM_ACTOR_ID,
      );
  },
} satisfies HandlersOf<"marketplace">;
