/** Handlers that update the service's own copy of each person's name and roles. */

import type { HandlersOf } from "#backbone";
import { withdrawScheduled } from "../notices/scheduled.ts";
import { leaveBuilding } from "../people/departure.ts";
import { isMember, withName, withRole } from "../people/people.ts";
import { changePerson } from "../repository.ts";

export const onUser = {
  "user.created": async ({ payload }, tx) => {
    const { userId, displayName } = payload;
    await changePerson(tx, userId, (person) => withName(person, displayName, 1));
  },
  "user.updated": async ({ payload }, tx) => {
    const { userId, version, changed } = payload;
    const { displayName } = changed;
    if (displayName === undefined) return;
    await changePerson(tx, userId, (person) => withName(person, displayName, version));
  },
  "user.role_changed": async ({ payload }, tx) => {
    const { userId, role, buildingId, change, version } = payload;
    const roleChange = { role, buildingId, granted: change === "granted", version };
    const person = await changePerson(tx, userId, (storedPerson) =>
      withRole(storedPerson, roleChange),
    );
    if (change === "revoked")
      await withdrawScheduled(tx, person, buildingId, payload.actorId);
    if (buildingId !== null && !isMember(person, buildingId))
      await leaveBuilding(tx, userId, buildingId);
  },
} satisfies HandlersOf<"community">;
