import { implement } from "#shared/domain/implement";
import { overwrite } from "#shared/mongo/save";
import { saveJobTransition, saveMove } from "../jobs/change.ts";
import { loadContact } from "../jobs/contact.ts";
import {
  answerDispute,
  previewCancel,
  proposeOrAcceptMove,
  transition,
} from "../jobs/decisions.ts";
import { canSee, viewJob } from "../jobs/model.ts";
import { findVisible, JOB, jobs, loadForChange } from "../repository.ts";
import { inSerialTransaction } from "../serial-transaction.ts";

export const transitionJob = implement("marketplace.transitionJob", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, ...transitionParams } = params;
  // The contact details come from other services, so they are loaded before the transaction, which may be retried.
  const contact = await loadContact(
    await findVisible(store.db, JOB, id, (job) => canSee(job, actor)),
    context,
  );
  return inSerialTransaction(store, id, async (tx) => {
    const before = await loadForChange(tx, JOB, { id, actor, ifMatch }, canSee);
    const after = transition(before, transitionParams, actor, tx.now);
    await saveJobTransition(tx, before, after, actor.userId);
    return viewJob(after, actor, contact);
  });
});

export const moveJob = implement("marketplace.moveJob", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, from, to } = params;
  const contact = await loadContact(
    await findVisible(store.db, JOB, id, (job) => canSee(job, actor)),
    context,
  );
  return inSerialTransaction(store, id, async (tx) => {
    const before = await loadForChange(tx, JOB, { id, actor, ifMatch }, canSee);
    const newHours = { from: new Date(from), to: new Date(to) };
    const after = proposeOrAcceptMove(before, newHours, actor, tx.now);
    await saveMove(tx, after, actor.userId);
    return viewJob(after, actor, contact);
  });
});

export const answerJobDispute = implement(
  "marketplace.answerJobDispute",
  async (context) => {
    const { params, actor, ifMatch, store } = context;
    const { id, text } = params;
    return inSerialTransaction(store, id, async (tx) => {
      const before = await loadForChange(tx, JOB, { id, actor, ifMatch }, canSee);
      const after = answerDispute(before, text, actor, tx.now);
      await overwrite(tx, jobs, after);
      return viewJob(after, actor);
    });
  },
);

export const previewJobCancellation = implement(
  "marketplace.previewJobCancellation",
  async ({ params, actor, store, now }) => {
    const job = await findVisible(store.db, JOB, params.id, (doc) => canSee(doc, actor));
    const { until, ...refund } = previewCancel(job, actor, now);
    return { ...refund, currency: job.currency, until: until?.toISOString() ?? null };
  },
);
