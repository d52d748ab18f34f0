/** The actions `{service}.jobsState`, `.jobsRunNow` and `.failedJobs.<verb>`, with which operators reach the jobs of a service. */

import type { Service, ServiceSchema } from "moleculer";
import Type from "typebox";
import {
  type ActionCall,
  type Actions,
  checkedAction,
  requireOperator,
} from "../contracts/schema/checked-action.ts";
import {
  DiscardJobParams,
  type FailedJob,
  ListJobsParams,
  RetryJobParams,
} from "../jobs/action-schemas.ts";
import { closeFailedJob, listFailedJobs } from "../jobs/failed-jobs.ts";
import { jobsState } from "../jobs/state.ts";
import { readSchedules } from "../jobs/stored-schedules.ts";
import { moveFailedJobs } from "../jobs/upgrade.ts";
import { getField } from "../util/values/part-of.ts";
import { backboneOf } from "./backbone-of-service.ts";
import { jobsRunNow } from "./schedule-actions.ts";

async function close(
  {
    self,
    service,
    ctx,
    params: { id, reason },
  }: ActionCall<{ id: string; reason?: string }>,
  status: "retried" | "discarded",
): Promise<FailedJob> {
  const by = requireOperator(ctx, "Steps on failed jobs require an actor.");
  const job = await backboneOf(self)
    .store(service, { actorId: by })
    .inTransaction((tx) => closeFailedJob(tx, { service, id, status, by, reason }));
  self.logger.info(`${by} has ${status} the failed job ${id} (${job.kind}).`);
  return job;
}

export const jobActions: Actions = {
  jobsState: checkedAction(Type.Object({}), async ({ self, service }) => {
    const { database, clock, reports } = backboneOf(self);
    const db = database(service);
    return jobsState(db, service, clock(), await readSchedules(db, reports, { service }));
  }),
  jobsRunNow,
  "failedJobs.list": checkedAction(ListJobsParams, async ({ self, service, params }) => {
    const db = backboneOf(self).database(service);
    // A node of 1.2.0 may have given up a job after this one has started.
    await moveFailedJobs(db);
    return { items: await listFailedJobs(db, service, params) };
  }),
  "failedJobs.retry": checkedAction(RetryJobParams, (called) => close(called, "retried")),
  "failedJobs.discard": checkedAction(DiscardJobParams, (called) =>
    close(called, "discarded"),
  ),
};

/** The action with this name and a handler that is not ours, in a schema or its mixins. */
function findOwnAction(schema: unknown, name: string): unknown {
  const action = getField(getField(schema, "actions"), name);
  const handler = getField(action, "handler") ?? action;
  if (typeof handler === "function" && handler !== getField(jobActions[name], "handler"))
    return action;
  const mixins = [getField(schema, "mixins") ?? []].flat();
  return mixins.map((mixin) => findOwnAction(mixin, name)).find(Boolean);
}

/** For the hook `merged`. Moleculer would give an application's own `failedJobs.list` our visibility, or replace it. */
export function keepOwnActions(this: Service, { actions = {} }: ServiceSchema): void {
  for (const name of Object.keys(jobActions)) {
    const own = name !== "jobsState" && findOwnAction(this.originalSchema, name);
    if (own && actions[name]) Object.assign(actions, { [name]: own });
  }
}
