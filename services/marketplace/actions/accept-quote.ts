import { newId } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { requireBilling } from "#shared/installation/optional-services";
import { inTurn } from "../contest.ts";
import { recordRequest, recordStep } from "../history.ts";
import { setJobTimer, stepJob } from "../jobs/change.ts";
import { claimHours } from "../jobs/claims.ts";
import { bookOnAccount } from "../jobs/decisions.ts";
import { OnAccountError } from "../jobs/errors.ts";
import { newJob } from "../jobs/model.ts";
import { checkProvider } from "../providers/check.ts";
import { readQuote } from "../quotes/act.ts";
import { closeRivals, saveQuote } from "../quotes/change.ts";
import { accept } from "../quotes/decisions.ts";
import { publishAccepted } from "../quotes/events.ts";
import { canSee, type QuoteDoc, viewQuote } from "../quotes/model.ts";
import { findVisible, jobs, QUOTE } from "../repository.ts";

/** Claims the hours before the payment, so that nobody pays for hours that somebody else gets. */
export const acceptQuote = implement("marketplace.acceptQuote", async (context) => {
  const { params, actor, store } = context;
  const { providerId } = await findVisible(store.db, QUOTE, params.id, (quote) =>
    canSee(quote, actor),
  );
  if (!params.onAccount) requireBilling(context.registry, "Paying for a job");
  const jobId = newId();
  return inTurn(store, providerId, async (tx) => {
    const { quote: before } = await readQuote(tx, context, "customer");
    await checkProvider(tx, before);
    const asked: QuoteDoc = {
      ...before,
      // Whoever accepts for the building pays, and is the provider's contact.
      customerId: actor.userId,
      ...(before.forBuilding && { byCaretaker: !isManagerOf(actor, before.buildingId) }),
      ...(params.onAccount && { forBuilding: true }),
    };
    const { quote, offer, span } = accept(asked, params, jobId, tx.now);
    const job = newJob(jobId, quote, offer, span, tx.now);
    if (params.onAccount && !isManagerOf(actor, job.buildingId))
      throw new OnAccountError();
    const booked = params.onAccount ? bookOnAccount(job, tx.now) : undefined;
    const after = { ...quote, booked: booked !== undefined };
    await claimHours(tx, job);
    await jobs(tx).insertOne(job);
    await saveQuote(tx, after);
    if (after.forBuilding && !before.forBuilding) await recordRequest(tx, before);
    await recordStep(tx, after, actor.userId);
    await closeRivals(tx, quote, actor.userId);
    publishAccepted(tx, after, booked ?? job);
    if (booked) await stepJob(tx, job, booked, actor.userId);
    else await setJobTimer(tx, job);
    return viewQuote(after, actor);
  });
});
