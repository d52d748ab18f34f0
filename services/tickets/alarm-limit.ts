/** Limits how often one person wakes the staff by declaring an emergency in which the rules find no new danger. */
import type { Tx } from "#backbone";
import { DAY_MS, earlier } from "#backbone/basics";
import { type Actor, isStaffOf } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";

const ALARMS_PER_DAY = 3;

/** The times of a person's latest alarms, under the id of their account. */
export const alarms = declareCollection<{ _id: string; times: Date[]; lastAt: Date }>(
  "alarms",
);

/** Staff have no limit, because they record the calls of many people. @returns whether the alarm may sound */
export async function claimAlarm(
  tx: Tx<"tickets">,
  actor: Actor,
  buildingId: string,
): Promise<boolean> {
  if (isStaffOf(actor, buildingId)) return true;
  const own = { _id: actor.userId };
  const known = await alarms(tx).findOne(own);
  const recent = known?.times.filter((at) => at > earlier(tx.now, DAY_MS)) ?? [];
  if (recent.length >= ALARMS_PER_DAY) return false;
  const $set = { times: [...recent, tx.now], lastAt: tx.now };
  await alarms(tx).updateOne(own, { $set }, { upsert: true });
  return true;
}
