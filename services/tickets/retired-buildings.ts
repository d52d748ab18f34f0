/** Keeps the copy of the list of retired buildings, whose tickets are left out of the daily work, up to date. */
import type { HandlersOf } from "#backbone";
import {
  defineRetiredBuildingsJob,
  RETIRED_BUILDINGS_JOB,
} from "#shared/directory/retired-buildings";

export const onRetirement = {
  "building.retired": (_, tx) => tx.reschedule(RETIRED_BUILDINGS_JOB),
  "building.restored": (_, tx) => tx.reschedule(RETIRED_BUILDINGS_JOB),
} satisfies HandlersOf<"tickets">;

export const copyRetiredBuildings = defineRetiredBuildingsJob<"tickets">();
