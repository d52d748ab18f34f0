import type { Filter } from "mongodb";
import type { NewJob, Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { FailedDeliverySchema } from "#shared/operations/failed-deliveries";
import { viewOf } from "#shared/view";
import { chooseLane, laneName } from "../../planning/plan.ts";
import { notifications } from "../../repository.ts";
import { DELIVER_JOB_KIND, type DeliverData } from "../deliver.ts";
import { type FailureDoc, failures } from "../failures.ts";

const viewFailure = viewOf(FailedDeliverySchema);

export const listFailed = implement(
  "notifications.listFailed",
  async ({ params: { channel, before, limit }, store }) => {
    const filter = {
      ...(channel !== undefined && { channel }),
      ...(before !== undefined && { _id: { $lt: before } }),
    } as Filter<FailureDoc>;
    const cursor = failures(store.db).find(filter, { sort: { _id: -1 }, limit });
    return { items: (await cursor.toArray()).map(viewFailure) };
  },
);

/**
 * Schedules a new delivery job for a message that has failed permanently. That job retries the message for up to
 * another day. For a notification, it first checks whether the recipient still wants it.
 */
export const retryFailed = implement(
  "notifications.retryFailed",
  ({ params: { id, channel }, store }) =>
    store.inTransaction(async (tx) => {
      const collection = failures(tx);
      const failure = await collection.findOne({ _id: id });
      if (failure?.channel !== channel) throw new NotFoundError("The failed delivery");
      await collection.deleteOne({ _id: id });
      await tx.schedule(failure.job ?? (await queueAgain(tx, failure)));
      return viewFailure(failure);
    }),
);

/**
 * Sets a failed notification back to `queued`, and returns the job that sends it. A notification that was part of a
 * digest (an e-mail that combines several) is now sent separately.
 * @throws NotFoundError if the notification has expired
 */
async function queueAgain(
  tx: Tx<"notifications">,
  { _id, channel }: FailureDoc,
): Promise<NewJob<DeliverData>> {
  const doc = await notifications(tx).findOneAndUpdate(
    { _id, status: "failed" },
    { $set: { status: "queued", settledAt: null }, $unset: { digestAt: 1 } },
  );
  if (!doc) throw new NotFoundError("The notification");
  return {
    kind: DELIVER_JOB_KIND,
    key: _id,
    data: { notificationId: _id, since: tx.now },
    lane: laneName(channel, chooseLane(doc.template, false)),
  };
}
