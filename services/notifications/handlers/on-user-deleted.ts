import type { HandlersOf } from "#backbone";
import { forgetOnceMore } from "#backbone/support";
import { forgetPerson } from "../directory/forget.ts";
import { forgotten, type PersonDoc } from "../directory/people.ts";
import { PEOPLE } from "../repository.ts";

export const onUserDeleted = {
  "user.deleted": async ({ payload }, tx) => {
    const { userId, version } = payload;
    const people = tx.collection<PersonDoc>(PEOPLE);
    const person = await people.findOne({ _id: userId });
    await people.deleteOne({ _id: userId });
    await people.insertOne(forgotten(userId, version));
    await forgetPerson(tx, userId, person?.email);
    await tx.schedule(forgetOnceMore(userId, tx.now));
  },
} satisfies HandlersOf<"notifications">;
