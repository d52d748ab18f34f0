import type { Filter } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { buildCustomerFilters, listBuildings } from "#shared/access/rights";
import { type Actor, isAdmin, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { ENDED_STATUSES, type JobDoc, viewJob } from "../jobs/model.ts";
import { jobs } from "../repository.ts";

export const listJobs = implement("marketplace.listJobs", ({ params, actor, store }) => {
  const { buildingId, quoteId, status, open } = params;
  const filter: Filter<JobDoc> = {
    ...buildAccessFilter(actor, buildingId),
    ...(quoteId !== undefined && { quoteId }),
    ...(status !== undefined && { status }),
    ...(open !== undefined && {
      $and: [{ status: open ? { $nin: ENDED_STATUSES } : { $in: ENDED_STATUSES } }],
    }),
  };
  return findPage(jobs(store.db), filter, params, (job) => viewJob(job, actor));
});

/**
 * Builds the filter for the jobs that the caller may list: their jobs as customer or provider and the disputes in the
 * buildings that they manage, or all jobs of the given building.
 * @throws NotFoundError if the caller doesn't manage the given building
 */
function buildAccessFilter(actor: Actor, buildingId: string | undefined): Filter<JobDoc> {
  if (buildingId === undefined) {
    const disputes: Filter<JobDoc> = {
      status: "disputed",
      ...(!isAdmin(actor) && { buildingId: { $in: listBuildings(actor, "manage") } }),
    };
    return {
      $or: [...buildCustomerFilters(actor), { providerUserId: actor.userId }, disputes],
    };
  }
  if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
  return { buildingId };
}
