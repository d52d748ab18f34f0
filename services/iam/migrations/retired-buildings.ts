import { RETIRED_BUILDINGS_JOB } from "#shared/directory/retired-buildings";
import type { DomainMigration } from "#shared/domain/parts";
import { managers } from "../roles/managers.ts";

/** Ends the roles and terms that releases up to 2.0.0 have left in retired buildings. */
export const scheduleRetiredBuildings: DomainMigration<"iam"> = async (db, _, store) => {
  if (await managers(db).findOne({}))
    await store.inTransaction((tx) => tx.reschedule(RETIRED_BUILDINGS_JOB));
};
