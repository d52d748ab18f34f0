/**
 * Creates billing settings for the buildings that already existed when the billing service was added to the
 * installation.
 */
import { type Backbone, type JobKind, untilDone } from "#backbone";
import { loadOrCreateSettings } from "./load-settings.ts";
import { billingSettings } from "./repository.ts";

const KIND = "add-earlier-buildings";

/**
 * Schedules the job at every start of the service. It is a job and not a migration, because migrations can't call other
 * services.
 */
export const scheduleEarlierBuildings = (backbone: Backbone): Promise<void> =>
  backbone
    .store("billing", { actorId: "system:billing" })
    .inTransaction((tx) => tx.schedule({ kind: KIND, key: KIND, data: {} }));

export const addEarlierBuildings: JobKind<"billing"> = {
  kind: KIND,
  async run(_job, { store: { db }, call, deps }) {
    const { ids } = await call("residency.buildingIds", {});
    const configuredIds = new Set(await billingSettings(db).distinct("_id"));
    for (const id of ids.filter((buildingId) => !configuredIds.has(buildingId)))
      await loadOrCreateSettings({ db, call, now: deps.clock() }, id);
    return async () => {};
  },
  ...untilDone,
};
