/** Looks for a payout on the bank statements that were imported before it was known. */
import { type JobKind, type NewJob, type Settle, untilDone } from "#backbone";
import { later, MINUTE_MS } from "#backbone/basics";
import { transfers } from "../bank-files/repository.ts";
import { bookPayoutsOnStatement, daysOf } from "./on-statement.ts";
import { providerPayouts } from "./repository.ts";

const KIND = "find-payout";
/** A statement that is being booked at the same moment sees no payout and is not seen, so there is a second look. */
const AGAIN_MS = 10 * MINUTE_MS;

interface Data {
  payoutId: string;
  isLast: boolean;
}

export const arrivalJob = (payoutId: string, dueAt?: Date): NewJob<Data> => ({
  kind: KIND,
  key: payoutId,
  data: { payoutId, isLast: dueAt !== undefined },
  ...(dueAt && { dueAt }),
});

export const findPayout: JobKind<"billing", Data> = {
  kind: KIND,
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
    const buildings =
      buildingId === null ? await transfers(db).distinct("buildingId") : [buildingId];
    const [first, last] = daysOf(payout);
    return async (tx) => {
      const known = transfers(tx);
      const undecided = await known
        .find({
          buildingId: { $in: buildings },
          day: { $gte: first, $lte: last },
          amount,
          status: { $in: ["open", "ignored"] },
          payoutId: { $exists: false },
        })
        .toArray();
      for (const [_id, id] of await bookPayoutsOnStatement(tx, undecided))
        await known.updateOne(
          { _id },
          {
            $set: { status: "ignored", payoutId: id, updatedAt: tx.now },
            $inc: { version: 1 },
          },
        );
      if (!isLast) await tx.reschedule(arrivalJob(payoutId, later(tx.now, AGAIN_MS)));
    };
  },
  ...untilDone,
};
