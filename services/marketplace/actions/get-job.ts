import { implement } from "#shared/domain/implement";
import { loadHistory } from "../history.ts";
import { loadComplainant, loadContact } from "../jobs/contact.ts";
import { canSee, viewJob } from "../jobs/model.ts";
import { findVisible, JOB } from "../repository.ts";

export const getJob = implement("marketplace.getJob", async (context) => {
  const { params, actor, store, call } = context;
  const job = await findVisible(store.db, JOB, params.id, (doc) => canSee(doc, actor));
  const complainant = await loadComplainant(job, context);
  return {
    ...viewJob(job, actor, await loadContact(job, context)),
    ...(complainant && { complainant }),
    ...(await loadHistory(store.db, call, job, actor)),
  };
});
