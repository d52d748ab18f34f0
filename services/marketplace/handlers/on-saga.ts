/** Carries out operators' interventions in stuck quotes and jobs. */
import type { HandlersOf } from "#backbone";
import { setJobTimer, stepJob } from "../jobs/change.ts";
import { undo } from "../jobs/decisions.ts";
import { stepQuote, stepQuoteIfDue } from "../quotes/change.ts";
import { abandon } from "../quotes/decisions.ts";
import { OPEN } from "../quotes/model.ts";
import { jobs, type MarketTx, quotes } from "../repository.ts";
import { SYSTEM } from "../system.ts";

const quoteOf = (tx: MarketTx, _id: string) => quotes(tx).findOne({ _id });

export const onSaga = {
  "saga.resumed": async ({ payload: { subject } }, tx) => {
    if (subject.type !== "quote") return;
    const quote = await quoteOf(tx, subject.id);
    const job = quote?.jobId && (await jobs(tx).findOne({ _id: quote.jobId }));
    // The timer takes the overdue step, because it first waits for a payment that is on its way.
    if (job) await setJobTimer(tx, job);
    else await stepQuoteIfDue(tx, subject.id);
  },
  "saga.compensated": async ({ payload }, tx) => {
    const { subject, reason } = payload;
    if (subject.type !== "quote") return;
    const { jobId } = (await quoteOf(tx, subject.id)) ?? {};
    let job = jobId ? await jobs(tx).findOne({ _id: jobId }) : null;
    for (const after of job ? undo(job, reason, tx.now) : []) {
      if (job) await stepJob(tx, job, after, SYSTEM);
      job = after;
    }
    // An unpaid job reopens its quote.
    const quote = await quoteOf(tx, subject.id);
    if (quote && OPEN.includes(quote.status))
      await stepQuote(tx, quote, abandon(quote, reason, tx.now), SYSTEM);
  },
} satisfies HandlersOf<"marketplace">;
