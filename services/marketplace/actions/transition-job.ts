import { implement } from "#shared/domain/implement";
import { inTurn } from "../contest.ts";
import { moveJob as saveMove, stepJob } from "../jobs/change.ts";
import { contactFor } from "../jobs/contact.ts";
import { move, previewCancel, transition } from "../jobs/decisions.ts";
import { canSee, viewJob } from "../jobs/model.ts";
import { findVisible, JOB, readForChange } from "../repository.ts";

export const transitionJob = implement("marketplace.transitionJob", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, ...asked } = params;
  // Read before the transaction, which may run several times.
  const contact = await contactFor(
    await findVisible(store.db, JOB, id, (job) => canSee(job, actor)),
    context,
  );
  return inTurn(store, id, async (tx) => {
    const before = await readForChange(tx, JOB, { id, actor, ifMatch }, canSee);
    const after = transition(before, asked, actor, tx.now);
    await stepJob(tx, before, after, actor.userId);
    return viewJob(after, actor, contact);
  });
});

export const moveJob = implement("marketplace.moveJob", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, from, to } = params;
  const contact = await contactFor(
    await findVisible(store.db, JOB, id, (job) => canSee(job, actor)),
    context,
  );
  return inTurn(store, id, async (tx) => {
    const before = await readForChange(tx, JOB, { id, actor, ifMatch }, canSee);
    const asked = { from: new Date(from), to: new Date(to) };
    const after = move(before, asked, actor, tx.now);
    await saveMove(tx, after, actor.userId);
    return viewJob(after, actor, contact);
  });
});

export const previewJobCancellation = implement(
  "marketplace.previewJobCancellation",
  async ({ params, actor, store, now }) => {
    const job = await findVisible(store.db, JOB, params.id, (doc) => canSee(doc, actor));
    const { until, ...refund } = previewCancel(job, actor, now);
    return { ...refund, currency: job.currency, until: until?.toISOString() ?? null };
  },
);
