/** Keeps the copy of the list of retired buildings, whose tickets are left out of the daily work, up to date. */
import type { Backbone, HandlersOf } from "#backbone";
import { newId } from "#backbone/basics";
import {
  defineRetiredBuildingsJob,
  RETIRED_BUILDINGS_JOB,
} from "#shared/directory/retired-buildings";
import { counters } from "./repository.ts";

export async function scheduleRetiredBuildings(backbone: Backbone): Promise<void> {
  const store = backbone.store("tickets", {
    correlationId: newId(),
    actorId: "system:tickets",
  });
  if (await counters(store.db).findOne({}))
    await store.inTransaction((tx) => tx.reschedule(RETIRED_BUILDINGS_JOB));
}

export const onRetirement = {
  "building.retired": (_, tx) => tx.reschedule(RETIRED_BUILDINGS_JOB),
  "building.restored": (_, tx) => tx.reschedule(RETIRED_BUILDINGS_JOB),
} satisfies HandlersOf<"tickets">;

export const copyRetiredBuildings = defineRetiredBuildingsJob<"tickets">();
