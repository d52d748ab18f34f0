import { implement } from "#shared/domain/implement";
import { contactFor } from "../jobs/contact.ts";
import { canSee, viewJob } from "../jobs/model.ts";
import { findVisible, JOB } from "../repository.ts";

export const getJob = implement("marketplace.getJob", async (context) => {
  const { params, actor, store } = context;
  const job = await findVisible(store.db, JOB, params.id, (doc) => canSee(doc, actor));
  return viewJob(job, await contactFor(job, context));
});
