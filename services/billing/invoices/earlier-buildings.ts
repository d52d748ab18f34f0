/** If billing is added to an installation, it has not heard of the buildings that exist already. */
import { type Backbone, type JobKind, untilDone } from "#backbone";
import { knownSettings } from "./load-settings.ts";
import { settingsOf } from "./repository.ts";

const KIND = "add-earlier-buildings";

/** Runs at every start. It is no migration, because those can't call other services. */
export const planEarlierBuildings = (backbone: Backbone): Promise<void> =>
  backbone
    .store("billing", { actorId: "system:billing" })
    .inTransaction((tx) => tx.schedule({ kind: KIND, key: KIND, data: {} }));

export const addEarlierBuildings: JobKind<"billing"> = {
  kind: KIND,
  async run(_job, { store: { db }, call, deps }) {
    const { ids } = await call("residency.buildingIds", {});
    const known = new Set(await settingsOf(db).distinct("_id"));
    for (const id of ids.filter((one) => !known.has(one)))
      await knownSettings({ db, call, now: deps.clock() }, id);
    return async () => {};
  },
  ...untilDone,
};
