import type { Filter } from "mongodb";
import type { NewJob, Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { FailedDeliverySchema } from "#shared/operations/failed-deliveries";
import { viewOf } from "#shared/view";
import { chooseLane, laneName } from "../../planning/plan.ts";
import { notifications } from "../../repository.ts";
import { DELIVER, type DeliverData } from "../deliver.ts";
import { type FailureDoc, failures } from "../failures.ts";

const view = viewOf(FailedDeliverySchema);

export const listFailed = implement(
  "notifications.listFailed",
  async ({ params: { channel, before, limit }, store }) => {
    const filter = {
      ...(channel !== undefined && { channel }),
      ...(before !== undefined && { _id: { $lt: before } }),
    } as Filter<FailureDoc>;
    const found = failures(store.db).find(filter, { sort: { _id: -1 }, limit });
    return { items: (await found.toArray()).map(view) };
  },
);

/** The job checks again whether the message is still wanted, and gets a new day for its attempts. */
export const retryFailed = implement(
  "notifications.retryFailed",
  ({ params: { id, channel }, store }) =>
    store.inTransaction(async (tx) => {
      const kept = failures(tx);
      const failure = await kept.findOne({ _id: id });
      if (failure?.channel !== channel) throw new NotFoundError("The failed delivery");
      await kept.deleteOne({ _id: id });
      await tx.schedule(failure.job ?? (await queueAgain(tx, failure)));
      return view(failure);
    }),
);

/** What was part of a digest is sent alone. @throws NotFoundError if the notification has expired */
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
    kind: DELIVER,
    key: _id,
    data: { notificationId: _id, since: tx.now },
    lane: laneName(channel, chooseLane(doc.template, false)),
  };
}
