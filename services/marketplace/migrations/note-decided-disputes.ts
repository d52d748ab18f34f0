import { OUTBOX } from "#backbone/operations";
import { type Migration, WITHOUT_DEADLINE } from "#backbone/support";
import { jobs } from "../repository.ts";

/**
 * A migration that marks the disputes that releases up to 1.9.0 have decided, so that they can't be opened again. Only
 * their events tell of them. By default, the outbox keeps those longer than a job can be disputed.
 */
export const noteDecidedDisputes: Migration = async (db) => {
  const events = db
    .collection<{ body: string; timestamp: Date }>(OUTBOX)
    .find(
      { eventType: "job.status_changed", body: /"from":"disputed"/ },
      WITHOUT_DEADLINE,
    );
  for await (const { body, timestamp } of events)
    await jobs(db).updateOne(
      {
        _id: JSON.parse(body).payload.jobId,
        status: "completed",
        decidedAt: { $exists: false },
      },
      { $set: { decidedAt: timestamp } },
    );
};
