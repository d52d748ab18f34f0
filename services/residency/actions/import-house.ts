import { implement } from "#shared/domain/implement";
import { importList } from "../import-list.ts";
import type { Column } from "../list-rows.ts";
import { findManagedBuilding } from "../repository.ts";

const REQUIRED: readonly Column[] = ["unit"];

export const importHouse = implement(
  "residency.importHouse",
  async ({ params, actor, store }) => {
    const { id, partial = false, dryRun = false, rows, csv } = params;
    const { _id: buildingId } = await findManagedBuilding(store.db, id, actor);
    const list = { field: "rows", rows, csv };
    const task = { buildingId, actorId: actor.userId, list, partial, dryRun };
    return importList(
      store,
      { ...task, addsUnits: true, required: REQUIRED },
      ({ units, people, rejected }) => ({
        dryRun,
        units: units.counts,
        people: people.counts,
        rejected,
      }),
    );
  },
);
