/** Tickets of release 1.1.0 and before do not say whether their job is open. A migration can't ask the marketplace. */

import { type Backbone, type JobKind, untilDone } from "#backbone";
import { newId } from "#backbone/basics";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { tickets } from "./repository.ts";

const KIND = "check-earlier-jobs";
const PORTION = 100;
const UNKNOWN = { "work.contractorId": { $gt: "" }, "work.isOpen": { $exists: false } };
const JOB = { kind: KIND, key: KIND, data: {} };

export async function planEarlierJobs(backbone: Backbone): Promise<void> {
  const cause = { correlationId: newId(), actorId: "system:tickets" };
  const store = backbone.store("tickets", cause);
  if (await tickets(store.db).findOne(UNKNOWN))
    await store.inTransaction((tx) => tx.schedule(JOB));
}

export const checkEarlierJobs: JobKind<"tickets", object> = {
  kind: KIND,
  async run(_, { store, call }) {
    const found = await tickets(store.db).find(UNKNOWN).limit(PORTION).toArray();
    const answers = new Map<string, boolean>();
    for (const { _id, work } of found) {
      const { isOpen } = await call("marketplace.visitOf", {
        id: work?.jobId ?? "",
      }).catch((error: unknown) =>
        isAppError(error) && error.status === 404
          ? { isOpen: false }
          : Promise.reject(error),
      );
      if (isOpen === undefined) throw new Error("The marketplace is not upgraded yet.");
      answers.set(_id, isOpen);
    }
    return async (tx) => {
      for (const [_id, isOpen] of answers)
        await tickets(tx).updateOne(
          { _id, ...UNKNOWN },
          { $set: { "work.isOpen": isOpen } },
        );
      if (found.length === PORTION) await tx.schedule({ ...JOB, key: newId() });
    };
  },
  ...untilDone,
};
