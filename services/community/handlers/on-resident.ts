/** Handlers that update the service's own copy of each person's residencies. */
import type { HandlersOf } from "#backbone";
import { createLeavingHandler } from "#shared/access/holdings";
import { holdings } from "../people/holdings.ts";
import { withResidency } from "../people/people.ts";
import { changePerson } from "../repository.ts";

export const onResident = {
  "residency.created": async ({ payload }, tx) => {
    const { residencyId, userId, buildingId, unitId, status, version } = payload;
    const state = status === "verified" ? ("verified" as const) : ("waiting" as const);
    const residency = { residencyId, buildingId, unitId, state, version };
    await changePerson(tx, userId, (person) => withResidency(person, residency));
  },
  "resident.verified": async ({ payload }, tx) => {
    const { residencyId, userId, buildingId, unitId, version } = payload;
    const residency = {
      residencyId,
      buildingId,
      unitId,
      state: "verified" as const,
      version,
    };
    await changePerson(tx, userId, (person) => withResidency(person, residency));
  },
  "resident.unverified": {
    async handle(event, tx, tools) {
      const { residencyId, userId, buildingId, unitId, version } = event.payload;
      const residency = {
        residencyId,
        buildingId,
        unitId,
        state: "ended" as const,
        version,
      };
      await changePerson(tx, userId, (person) => withResidency(person, residency));
      await createLeavingHandler(holdings).handle(event, tx, tools);
    },
    batch: false,
  },
} satisfies HandlersOf<"community">;
