import type { HandlersOf } from "#backbone";
import { erasePerson } from "../people/departure.ts";
import { buildTombstone } from "../people/people.ts";
import { changePerson } from "../repository.ts";

export const onUserDeleted = {
  "user.deleted": async ({ payload }, tx) => {
    const { userId } = payload;
    await changePerson(tx, userId, () => buildTombstone(userId));
    await erasePerson(tx, userId);
  },
} satisfies HandlersOf<"community">;
