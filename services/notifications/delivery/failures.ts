/** Records of messages that have failed for good, from which an operator can send them again. */
import type { Db } from "mongodb";
import type { NewJob, Settle } from "#backbone";
import { DAY_S, newId } from "#backbone/basics";
import type { JobDoc } from "#backbone/operations";
import { getErrorCode, makeIndexes } from "#backbone/support";
import { declareCollection } from "#shared/mongo/collection";
import type { OutsideChannel } from "../channels/schemas.ts";
import type { NotificationDoc } from "../model.ts";

export const failures = declareCollection<FailureDoc>("failed_deliveries");
/** As long as the log of webhooks. */
const KEPT_DAYS = 14;

export interface FailureDoc {
  /** The id of the notification, if there is one. */
  _id: string;
  channel: OutsideChannel;
  /** The template. */
  what: string;
  recipientId: string | null;
  cause: string;
  failedAt: Date;
  /** For an e-mail without a notification: the job that sends it. */
  job?: NewJob;
}

export const ensureFailureIndexes = (db: Db) =>
  makeIndexes(failures(db), [
    { key: { failedAt: 1 }, expireAfterSeconds: KEPT_DAYS * DAY_S },
    { key: { recipientId: 1 } },
  ]);

export const failureOf = (
  { _id, channel, template, userId }: NotificationDoc,
  cause: string,
  failedAt: Date,
): FailureDoc => ({
  _id,
  channel: channel as OutsideChannel,
  what: template,
  recipientId: userId,
  cause,
  failedAt,
});

/** The end of a job that gives up an e-mail without a notification. */
export const letterFailed =
  (
    { _id, kind, data, lane }: JobDoc,
    error: unknown,
    what: string,
    recipientId: string | null = null,
  ): Settle<"notifications"> =>
  async (tx) => {
    await failures(tx).insertOne({
      _id: newId(),
      channel: "email",
      what,
      recipientId,
      cause: getErrorCode(error),
      failedAt: tx.now,
      job: { kind, key: _id.slice(kind.length + 1), data, ...(lane && { lane }) },
    });
  };
