import type { HandlersOf } from "#backbone";
import { JOBS, type JobDoc } from "#backbone/operations";
import { ANALYSE } from "../analyse.ts";
import { CLASSIFY } from "../classify.ts";
import type { TextToAnalyse } from "../model.ts";
import { results } from "../repository.ts";

export const onUserDeleted = {
  /**
   * Removes the deleted user's id from the AI results and jobs for their texts. The results and jobs for their private
   * messages are deleted entirely.
   */
  "user.deleted": async ({ payload: { userId } }, tx) => {
    await results(tx).deleteMany({ authorId: userId, "subject.type": "message" });
    await results(tx).updateMany({ authorId: userId }, { $set: { authorId: null } });
    const jobs = tx.collection<JobDoc<TextToAnalyse>>(JOBS);
    const userJobsFilter: object = {
      kind: { $in: [ANALYSE, CLASSIFY] },
      "data.authorId": userId,
    };
    const withoutAuthor: object = { "data.authorId": null };
    await jobs.deleteMany({ ...userJobsFilter, "data.subject.type": "message" });
    await jobs.updateMany(userJobsFilter, { $set: withoutAuthor });
  },
} satisfies HandlersOf<"ai">;
