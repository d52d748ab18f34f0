/**
 * The background job that searches the imported bank statements for a payout from the payment provider. It is needed if
 * the statement was imported before the provider reported the payout.
 */
import { type JobKind, type NewJob, type Settle, untilDone } from "#backbone";
import { later, MINUTE_MS } from "#backbone/basics";
import { transfers } from "../../documents/bank-files/repository.ts";
import { bookPayoutsOnStatement, computeArrivalWindow } from "./on-statement.ts";
import { providerPayouts } from "./repository.ts";

const JOB_KIND = "find-payout";
/**
 * The job searches the bank statements for the payout a second time after this delay. The first search can miss a
 * statement that is being imported concurrently, and that import can't see the new payout either.
 */
const SECOND_SEARCH_DELAY_MS = 10 * MINUTE_MS;

interface JobData {
  payoutId: string;
  isLast: boolean;
}

export const buildFindPayoutJob = (payoutId: string, dueAt?: Date): NewJob<JobData> => ({
  kind: JOB_KIND,
  key: payoutId,
  data: { payoutId, isLast: dueAt !== undefined },
  ...(dueAt && { dueAt }),
});

export const findPayoutJob: JobKind<"billing", JobData> = {
  kind: JOB_KIND,
  run: async (
    { data: { payoutId, isLast } },
    { store: { db } },
  ): Promise<Settle<"billing">> => {
    const payout = await providerPayouts(db).findOne({
      _id: payoutId,
      status: "in_transit",
    });
    if (!payout) return async () => {};
    const { buildingId, amount } = payout;
    const buildingIds =
      buildingId === null ? await transfers(db).distinct("buildingId") : [buildingId];
    const [firstDay, lastDay] = computeArrivalWindow(payout);
    return async (tx) => {
      const bankTransfers = transfers(tx);
      const candidates = await bankTransfers
        .find({
          buildingId: { $in: buildingIds },
          day: { $gte: firstDay, $lte: lastDay },
          amount,
          status: { $in: ["open", "ignored"] },
          payoutId: { $exists: false },
        })
        .toArray();
      for (const [_id, id] of await bookPayoutsOnStatement(tx, candidates))
        await bankTransfers.updateOne(
          { _id },
          {
            $set: { status: "ignored", payoutId: id, updatedAt: tx.now },
            $inc: { version: 1 },
          },
        );
      if (!isLast)
        await tx.reschedule(
          buildFindPayoutJob(payoutId, later(tx.now, SECOND_SEARCH_DELAY_MS)),
        );
    };
  },
  ...untilDone,
};
