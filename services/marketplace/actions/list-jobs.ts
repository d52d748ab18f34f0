import type { Filter } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { type JobDoc, type JobStatus, viewJob } from "../jobs/model.ts";
import { JOBS } from "../repository.ts";

const ENDED: readonly JobStatus[] = ["completed", "cancelled"];

export const listJobs = implement("marketplace.listJobs", ({ params, actor, store }) => {
  const { buildingId, status, open } = params;
  const filter: Filter<JobDoc> = {
    ...visible(actor, buildingId),
    ...(status !== undefined && { status }),
    ...(open !== undefined && {
      $and: [{ status: open ? { $nin: ENDED } : { $in: ENDED } }],
    }),
  };
  return findPage(store.db.collection<JobDoc>(JOBS), filter, params, (job) =>
    viewJob(job),
  );
});

/** The permission filter of the query. @throws NotFoundError unless the caller manages the building */
function visible(actor: Actor, buildingId: string | undefined): Filter<JobDoc> {
  if (buildingId === undefined)
    return { $or: [{ customerId: actor.userId }, { providerUserId: actor.userId }] };
  if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
  return { buildingId };
}
