/** The actions `{service}.jobsState` and `{service}.failedJobs.<verb>`, with which operators reach the jobs of a service. */
import Type from "typebox";
import {
  type Actions,
  type Called,
  checkedAction,
  operatorOf,
} from "../contracts/schema/checked-action.ts";
import { closeFailedJob, listFailedJobs } from "../jobs/failed-jobs.ts";
import {
  DiscardJobParams,
  type FailedJob,
  ListJobsParams,
  RetryJobParams,
} from "../jobs/questions.ts";
import { jobsState } from "../jobs/state.ts";
import { backboneOf } from "./member.ts";

async function close(
  { self, service, ctx, params: { id, reason } }: Called<{ id: string; reason?: string }>,
  status: "retried" | "discarded",
): Promise<FailedJob> {
  const by = operatorOf(ctx, "Steps on failed jobs require an actor.");
  const job = await backboneOf(self)
    .store(service, { actorId: by })
    .inTransaction((tx) => closeFailedJob(tx, { service, id, status, by, reason }));
  self.logger.info(`${by} has ${status} the failed job ${id} (${job.kind}).`);
  return job;
}

export const jobActions: Actions = {
  jobsState: checkedAction(Type.Object({}), ({ self, service }) => {
    const { database, clock } = backboneOf(self);
    return jobsState(database(service), service, clock());
  }),
  "failedJobs.list": checkedAction(ListJobsParams, async ({ self, service, params }) => ({
    items: await listFailedJobs(backboneOf(self).database(service), service, params),
  })),
  "failedJobs.retry": checkedAction(RetryJobParams, (called) => close(called, "retried")),
  "failedJobs.discard": checkedAction(DiscardJobParams, (called) =>
    close(called, "discarded"),
  ),
};
