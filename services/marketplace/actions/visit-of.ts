import { implement } from "#shared/domain/implement";
import { ENDED_STATUSES } from "../jobs/model.ts";
import { findVisible, JOB } from "../repository.ts";

export const visitOf = implement("marketplace.visitOf", async ({ params, store }) => {
  const job = await findVisible(store.db, JOB, params.id, () => true);
  return {
    name: job.providerName || null,
    startsAt: job.from.toISOString(),
    endsAt: job.to.toISOString(),
    isOff: job.status === "cancelled",
    isOpen: !ENDED_STATUSES.includes(job.status),
  };
});
