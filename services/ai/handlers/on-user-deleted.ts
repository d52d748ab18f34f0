import type { HandlersOf } from "#backbone";
import { JOBS, type JobDoc } from "#backbone/operations";
import { ANALYSE } from "../analyse.ts";
import { CLASSIFY } from "../classify.ts";
import type { Analysis } from "../model.ts";
import { results } from "../repository.ts";

export const onUserDeleted = {
  /** Results remain with the texts, without the person. Results for private messages are deleted. */
  "user.deleted": async ({ payload: { userId } }, tx) => {
    await results(tx).deleteMany({ authorId: userId, "subject.type": "message" });
    await results(tx).updateMany({ authorId: userId }, { $set: { authorId: null } });
    const jobs = tx.collection<JobDoc<Analysis>>(JOBS);
    const theirs: object = {
      kind: { $in: [ANALYSE, CLASSIFY] },
      "data.authorId": userId,
    };
    const nobodys: object = { "data.authorId": null };
    await jobs.deleteMany({ ...theirs, "data.subject.type": "message" });
    await jobs.updateMany(theirs, { $set: nobodys });
  },
} satisfies HandlersOf<"ai">;
