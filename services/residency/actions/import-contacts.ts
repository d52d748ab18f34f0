import { implement } from "#shared/domain/implement";
import { importList } from "../import-list.ts";
import type { Column } from "../list-rows.ts";
import { findManagedBuilding } from "../repository.ts";

const REQUIRED: readonly Column[] = ["email", "unit"];

export const importContacts = implement(
  "residency.importContacts",
  async ({ params, actor, store }) => {
    const { id, partial = false, contacts, csv } = params;
    const { _id: buildingId } = await findManagedBuilding(store.db, id, actor);
    const list = { field: "contacts", rows: contacts, csv };
    const task = { buildingId, actorId: actor.userId, list, partial, dryRun: false };
    return importList(
      store,
      { ...task, addsUnits: false, required: REQUIRED },
      ({ people: { counts }, rejected }) => ({
        imported: counts.added + counts.changed + counts.unchanged,
        rejected,
      }),
    );
  },
);
