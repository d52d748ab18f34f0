import type { HandlersOf } from "#backbone";
import { forget } from "../people/departure.ts";
import { forgotten } from "../people/people.ts";
import { changePerson } from "../repository.ts";

export const onUserDeleted = {
  "user.deleted": async ({ payload }, tx) => {
    const { userId } = payload;
    await changePerson(tx, userId, () => forgotten(userId));
    await forget(tx, userId);
  },
} satisfies HandlersOf<"community">;
