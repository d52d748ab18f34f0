import { RETIRED_BUILDINGS_JOB } from "#shared/directory/retired-buildings";
import type { DomainMigration } from "#shared/domain/parts";
import { counters } from "../repository.ts";

/** Loads the list of retired buildings, of which releases before 2.0.0 kept no copy. */
export const scheduleRetiredBuildings: DomainMigration<"tickets"> = async (
  db,
  _,
  store,
) => {
  if (await counters(db).findOne({}))
    await store.inTransaction((tx) => tx.reschedule(RETIRED_BUILDINGS_JOB));
};
