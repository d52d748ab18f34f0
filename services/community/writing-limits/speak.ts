/** Checks the writing limits in the transaction that stores the text, so that simultaneous texts can't exceed them. */

import type { Tx } from "#backbone";
import { type Actor, isStaffOf } from "#shared/actor";
import { Serial } from "#shared/flow/serial";
import { silences, voices } from "../repository.ts";
import { checkSilence, silenceId, speak, type Words } from "./voice.ts";

export interface Speaker {
  actor: Actor;
  /** Whether limits are enabled. */
  isLimited: boolean;
}

const serial = new Serial();

/** Simultaneous texts of a person run one after the other within a process, because they change the same document. */
export const inVoice = <R>({ userId }: Actor, work: () => Promise<R>): Promise<R> =>
  serial.run(userId, work);

/** @throws SilencedError */
export async function checkVoice(
  tx: Tx<"community">,
  actor: Actor,
  buildingId: string,
): Promise<void> {
  const silence = await silences(tx).findOne({
    _id: silenceId(buildingId, actor.userId),
  });
  checkSilence(silence, tx.now);
}

/** @throws SilencedError, SameTextError, FirstDayError, WritingTooFastError */
export async function raiseVoice(
  tx: Tx<"community">,
  { actor, isLimited }: Speaker,
  buildingId: string,
  words: Words,
): Promise<void> {
  await checkVoice(tx, actor, buildingId);
  if (!isLimited || isStaffOf(actor, buildingId)) return;
  const { userId } = actor;
  const voice = (await voices(tx).findOne({ _id: userId })) ?? {
    _id: userId,
    written: [],
  };
  const { written } = speak(voice, words, tx.now);
  await voices(tx).updateOne(
    { _id: userId },
    { $set: { written, lastAt: tx.now } },
    { upsert: true },
  );
}
