import { newId } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { requireBilling } from "#shared/installation/optional-services";
import { recordHistory, recordRequest } from "../history.ts";
import { saveJobTransition, setJobTimer } from "../jobs/change.ts";
import { reserveHours } from "../jobs/claims.ts";
import { bookOnAccount } from "../jobs/decisions.ts";
import { OnAccountError } from "../jobs/errors.ts";
import { newJob } from "../jobs/model.ts";
import { checkProviderMayWork } from "../providers/check.ts";
import { closeCompetingQuotes, saveQuote } from "../quotes/change.ts";
import { loadQuoteForChange } from "../quotes/change-by-user.ts";
import { accept } from "../quotes/decisions.ts";
import { publishAccepted } from "../quotes/events.ts";
import { canSee, type QuoteDoc, viewQuote } from "../quotes/model.ts";
import { findVisible, jobs, QUOTE } from "../repository.ts";
import { inSerialTransaction } from "../serial-transaction.ts";

/**
 * Accepts an offer, and creates its job. The provider's hours are reserved before the customer pays, so that nobody
 * pays for hours that another customer gets.
 */
export const acceptQuote = implement("marketplace.acceptQuote", async (context) => {
  const { params, actor, store } = context;
  const { providerId } = await findVisible(store.db, QUOTE, params.id, (quote) =>
    canSee(quote, actor),
  );
  if (!params.onAccount) requireBilling(context.registry, "Paying for a job");
  const jobId = newId();
  return inSerialTransaction(store, providerId, async (tx) => {
    const { quote: before } = await loadQuoteForChange(tx, context, "customer");
    await checkProviderMayWork(tx, before);
    const quoteToAccept: QuoteDoc = {
      ...before,
      // Any manager can accept a building's quote. The person who accepts becomes the payer and the provider's contact.
      customerId: actor.userId,
      ...(before.forBuilding && { byCaretaker: !isManagerOf(actor, before.buildingId) }),
      ...(params.onAccount && { forBuilding: true }),
    };
    const { quote, offer, span } = accept(quoteToAccept, params, jobId, tx.now);
    const job = newJob(jobId, quote, offer, span, tx.now);
    if (params.onAccount && !isManagerOf(actor, job.buildingId))
      throw new OnAccountError();
    const bookedJob = params.onAccount ? bookOnAccount(job, tx.now) : undefined;
    const after = { ...quote, booked: bookedJob !== undefined };
    await reserveHours(tx, job);
    jobs(tx).later.insertOne(job);
    await saveQuote(tx, after);
    if (after.forBuilding && !before.forBuilding) await recordRequest(tx, before);
    await recordHistory(tx, after, actor.userId);
    await closeCompetingQuotes(tx, quote, actor.userId);
    publishAccepted(tx, after, bookedJob ?? job);
    if (bookedJob) await saveJobTransition(tx, job, bookedJob, actor.userId);
    else await setJobTimer(tx, job);
    return viewQuote(after, actor);
  });
});
