import type { Filter } from "mongodb";
import { type Migration, WITHOUT_DEADLINE } from "#backbone/support";
import { REASONS } from "#shared/reasons";
import { history } from "../history.ts";
import type { JobDoc } from "../jobs/model.ts";
import { jobs, listings, providers } from "../repository.ts";

/**
 * Matches the jobs whose `reason` the provider may have written. Only these statuses can be set by a provider. A job
 * that a release up to 1.7.0 has last changed matches unless its history has shown another author.
 */
const WITH_PROVIDER_REASON: Filter<JobDoc> = {
  status: { $in: ["in_progress", "delivered", "cancelled"] },
  isProviderReason: { $ne: false },
  reason: { $nin: [null, ...Object.values(REASONS)] },
};

/** A migration that erases the texts that releases up to 1.7.0 kept after a provider had deleted their account. */
export const eraseProviderTexts: Migration = async (db) => {
  const closedIds = await providers(db).distinct("_id", { status: "closed" });
  const blankFields = {
    providerName: "",
    userId: null,
    title: "",
    description: "",
    area: "",
  };
  await listings(db).updateMany(
    { providerId: { $in: closedIds } },
    { $set: blankFields },
  );
  const buildingJobs = jobs(db).find({ forBuilding: true, ...WITH_PROVIDER_REASON });
  for await (const { _id, quoteId, providerUserId, status } of buildingJobs) {
    const step = await history(db).findOne(
      { quoteId, step: status },
      { sort: { _id: -1 } },
    );
    if (step?.actorId && step.actorId !== providerUserId)
      await jobs(db).updateOne({ _id, status }, { $set: { isProviderReason: false } });
  }
  await jobs(db).updateMany(
    { providerUserId: null, ...WITH_PROVIDER_REASON },
    { $set: { reason: null } },
  );
};

/** Counts a reason whose author is unknown as the provider's, so that deleting the provider's account erases it. */
export const markProviderReasons: Migration = async (db) => {
  await jobs(db).updateMany(
    { ...WITH_PROVIDER_REASON, isProviderReason: { $exists: false } },
    { $set: { isProviderReason: true } },
    WITHOUT_DEADLINE,
  );
};
