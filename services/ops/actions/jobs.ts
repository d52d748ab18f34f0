import { implement } from "#shared/domain/implement";
import { jobsIn } from "../owners.ts";

export const jobs = implement("ops.jobs", (asking) => jobsIn(asking).states());

export const runSchedule = implement("ops.runSchedule", ({ params, ...asking }) =>
  jobsIn(asking).runNow(params),
);

export const listFailedJobs = implement("ops.listFailedJobs", ({ params, ...asking }) =>
  jobsIn(asking).listFailed(params),
);

export const retryFailedJob = implement("ops.retryFailedJob", ({ params, ...asking }) =>
  jobsIn(asking).retryFailed(params),
);

export const discardFailedJob = implement(
  "ops.discardFailedJob",
  ({ params, ...asking }) => jobsIn(asking).discardFailed(params),
);
