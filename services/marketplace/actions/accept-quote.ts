import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { inTurn } from "../contest.ts";
import { setJobTimer } from "../jobs/change.ts";
import { claimHours } from "../jobs/claims.ts";
import { type JobDoc, newJob } from "../jobs/model.ts";
import { checkProvider } from "../providers/check.ts";
import { readQuote } from "../quotes/act.ts";
import { closeRivals, saveQuote } from "../quotes/change.ts";
import { accept } from "../quotes/decisions.ts";
import { publishAccepted } from "../quotes/facts.ts";
import { canSee, viewQuote } from "../quotes/model.ts";
import { findVisible, JOBS, QUOTE } from "../repository.ts";

/** Claims the hours before the payment, so that nobody pays for hours that somebody else gets. */
export const acceptQuote = implement("marketplace.acceptQuote", async (context) => {
  const { params, actor, store } = context;
  const { providerId } = await findVisible(store.db, QUOTE, params.id, (quote) =>
    canSee(quote, actor),
  );
  const jobId = newId();
  return inTurn(store, providerId, async (tx) => {
    const { quote: before } = await readQuote(tx, context, "customer");
    await checkProvider(tx, before);
    const { quote, offer, span } = accept(before, params, jobId, tx.now);
    const job = newJob(jobId, quote, offer, span, tx.now);
    await claimHours(tx, job);
    await tx.collection<JobDoc>(JOBS).insertOne(job);
    await saveQuote(tx, quote);
    await closeRivals(tx, quote, actor.userId);
    publishAccepted(tx, quote, job);
    await setJobTimer(tx, job);
    return viewQuote(quote, actor);
  });
});
