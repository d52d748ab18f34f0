/** Stores a record of each message that has failed permanently, so that an operator can send it again. */
import type { Db } from "mongodb";
import type { NewJob, Settle } from "#backbone";
import { DAY_S, newId } from "#backbone/basics";
import type { JobDoc } from "#backbone/operations";
import { getErrorCode, makeIndexes } from "#backbone/support";
import { declareCollection } from "#shared/mongo/collection";
import type { ExternalChannel } from "../channels/schemas.ts";
import type { NotificationDoc } from "../model.ts";

export const failures = declareCollection<FailureDoc>("failed_deliveries");
/** How long a failure's record is kept. The log of webhook deliveries is kept equally long. */
const RETENTION_DAYS = 14;

export interface FailureDoc {
  /** The id of the failed notification, or a new id for an e-mail that has no notification. */
  _id: string;
  channel: ExternalChannel;
  /** The name of the message's template. */
  what: string;
  recipientId: string | null;
  cause: string;
  failedAt: Date;
  /**
   * The delivery job, which is scheduled again if an operator retries the message. It is stored only for an e-mail that
   * has no notification document, such as an invitation.
   */
  job?: NewJob;
}

export const ensureFailureIndexes = (db: Db) =>
  makeIndexes(failures(db), [
    { key: { failedAt: 1 }, expireAfterSeconds: RETENTION_DAYS * DAY_S },
    { key: { recipientId: 1 } },
  ]);

export const buildFailureDoc = (
  { _id, channel, template, userId }: NotificationDoc,
  cause: string,
  failedAt: Date,
): FailureDoc => ({
  _id,
  channel: channel as ExternalChannel,
  what: template,
  recipientId: userId,
  cause,
  failedAt,
});

/**
 * Returns a function that records in a transaction that an e-mail has failed permanently. It is for e-mails that have
 * no notification document, such as invitations. The record includes the job, so that an operator can retry it.
 */
export const recordDirectMailFailure =
  (
    { _id, kind, data, lane }: JobDoc,
    error: unknown,
    template: string,
    recipientId: string | null = null,
  ): Settle<"notifications"> =>
  async (tx) => {
    failures(tx).later.insertOne({
      _id: newId(),
      channel: "email",
      what: template,
      recipientId,
      cause: getErrorCode(error),
      failedAt: tx.now,
      job: { kind, key: _id.slice(kind.length + 1), data, ...(lane && { lane }) },
    });
  };
