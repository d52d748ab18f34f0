/** Handlers that update the service's own copy of each person's name and roles. */

import type { HandlersOf } from "#backbone";
import { createLeavingHandler } from "#shared/access/holdings";
import { holdings } from "../people/holdings.ts";
import { withName, withRole } from "../people/people.ts";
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
  "user.role_changed": {
    async handle(event, tx, tools) {
      const { userId, role, buildingId, change, version } = event.payload;
      const roleChange = { role, buildingId, granted: change === "granted", version };
      await changePerson(tx, userId, (person) => withRole(person, roleChange));
      await createLeavingHandler(holdings).handle(event, tx, tools);
    },
    batch: false,
  },
} satisfies HandlersOf<"community">;
