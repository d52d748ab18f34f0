import { implement } from "#shared/domain/implement";
import { createJobClient } from "../owners.ts";

export const jobs = implement("ops.jobs", (context) => createJobClient(context).states());

export const runSchedule = implement("ops.runSchedule", ({ params, ...context }) =>
  createJobClient(context).runNow(params),
);

export const listWaitingJobs = implement(
  "ops.listWaitingJobs",
  ({ params, ...context }) => createJobClient(context).listWaiting(params),
);

export const runWaitingJob = implement("ops.runWaitingJob", ({ params, ...context }) =>
  createJobClient(context).runWaiting(params),
);

export const cancelWaitingJob = implement(
  "ops.cancelWaitingJob",
  ({ params, ...context }) => createJobClient(context).cancelWaiting(params),
);

export const listFailedJobs = implement("ops.listFailedJobs", ({ params, ...context }) =>
  createJobClient(context).listFailed(params),
);

export const retryFailedJob = implement("ops.retryFailedJob", ({ params, ...context }) =>
  createJobClient(context).retryFailed(params),
);

export const discardFailedJob = implement(
  "ops.discardFailedJob",
  ({ params, ...context }) => createJobClient(context).discardFailed(params),
);
