/** Updates the directory when residencies change. */
import type { HandlersOf } from "#backbone";
import { leaveBuilding } from "../people/departure.ts";
import { isMember, withResidency } from "../people/people.ts";
import { changePerson } from "../repository.ts";

export const onResident = {
  "residency.created": async ({ payload }, tx) => {
    const { residencyId, userId, buildingId, unitId, status, version } = payload;
    const state = status === "verified" ? ("verified" as const) : ("waiting" as const);
    const incoming = { residencyId, buildingId, unitId, state, version };
    await changePerson(tx, userId, (person) => withResidency(person, incoming));
  },
  "resident.verified": async ({ payload }, tx) => {
    const { residencyId, userId, buildingId, unitId, version } = payload;
    const incoming = {
      residencyId,
      buildingId,
      unitId,
      state: "verified" as const,
      version,
    };
    await changePerson(tx, userId, (person) => withResidency(person, incoming));
  },
  "resident.unverified": async ({ payload }, tx) => {
    const { residencyId, userId, buildingId, unitId, version } = payload;
    const incoming = {
      residencyId,
      buildingId,
      unitId,
      state: "ended" as const,
      version,
    };
    const person = await changePerson(tx, userId, (old) => withResidency(old, incoming));
    if (!isMember(person, buildingId)) await leaveBuilding(tx, userId, buildingId);
  },
} satisfies HandlersOf<"community">;
