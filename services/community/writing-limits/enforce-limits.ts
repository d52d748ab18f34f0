/**
 * Enforces the limits on how much a user may write. The check runs in the transaction that stores the text, so that
 * simultaneous requests can't exceed a limit together.
 */

import type { Tx } from "#backbone";
import { type Actor, isStaffOf } from "#shared/actor";
import { KeyedQueue } from "#shared/flow/keyed-queue";
import { silences, writingLogs } from "../repository.ts";
import {
  buildSilenceId,
  checkSilence,
  recordText,
  type SubmittedText,
} from "./limit-rules.ts";

export interface Writer {
  actor: Actor;
  /** Whether the writing limits are enabled in this installation. */
  hasWritingLimits: boolean;
}

const authorQueue = new KeyedQueue();

/**
 * Runs the transactions of one author one after the other within this process. They all update the author's log of
 * recent texts, so they would otherwise conflict.
 */
export const runSeriallyPerAuthor = <R>(
  { userId }: Actor,
  work: () => Promise<R>,
): Promise<R> => authorQueue.run(userId, work);

/**
 * Checks that no manager has silenced the actor, which would stop the actor from writing in the building.
 * @throws SilencedError
 */
export async function checkNotSilenced(
  tx: Tx<"community">,
  actor: Actor,
  buildingId: string,
): Promise<void> {
  const silence = await silences(tx).findOne({
    _id: buildSilenceId(buildingId, actor.userId),
  });
  checkSilence(silence, tx.now);
}

/**
 * Checks that the actor may write this text now, and adds the text to the actor's log of recent texts. For staff, or if
 * the limits are disabled, the function only checks that the actor is not silenced.
 * @throws SilencedError, SameTextError, FirstDayError, WritingTooFastError
 */
export async function enforceWritingLimits(
  tx: Tx<"community">,
  { actor, hasWritingLimits }: Writer,
  buildingId: string,
  submittedText: SubmittedText,
): Promise<void> {
  await checkNotSilenced(tx, actor, buildingId);
  if (!hasWritingLimits || isStaffOf(actor, buildingId)) return;
  const { userId } = actor;
  const writingLog = (await writingLogs(tx).findOne({ _id: userId })) ?? {
    _id: userId,
    written: [],
  };
  const { written } = recordText(writingLog, submittedText, tx.now);
  await writingLogs(tx).updateOne(
    { _id: userId },
    { $set: { written, lastAt: tx.now } },
    { upsert: true },
  );
}
