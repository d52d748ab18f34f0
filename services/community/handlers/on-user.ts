/** Updates the directory when names change. */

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
    const incoming = { role, buildingId, granted: change === "granted", version };
    const person = await changePerson(tx, userId, (old) => withRole(old, incoming));
    if (change === "revoked")
      await withdrawScheduled(tx, person, buildingId, payload.actorId);
    if (buildingId !== null && !isMember(person, buildingId))
      await leaveBuilding(tx, userId, buildingId);
  },
} satisfies HandlersOf<"community">;
