import type { HandlersOf } from "#backbone";
import { buildSecondErasureJob } from "#backbone/support";
import { forgetPerson } from "../directory/forget.ts";
import { createTombstone } from "../directory/people.ts";
import { buildLastMailJob } from "../letters/account-deleted.ts";
import { people } from "../repository.ts";

export const onUserDeleted = {
  "user.deleted": async ({ payload }, tx) => {
    const { userId, version, requestedBy } = payload;
    const person = await people(tx).findOne({ _id: userId });
    await people(tx).deleteOne({ _id: userId });
    people(tx).later.insertOne(createTombstone(userId, version));
    await forgetPerson(tx, userId, person?.email);
    await tx.schedule(buildSecondErasureJob(userId, tx.now));
    if (!requestedBy || !person?.email || person.dead?.email) return;
    const { email, locale } = person;
    await tx.schedule(
      buildLastMailJob({ userId, email, locale, isByReader: requestedBy === "owner" }),
    );
  },
} satisfies HandlersOf<"notifications">;
