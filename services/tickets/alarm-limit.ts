/**
 * Limits how often one person can alert the staff by declaring an emergency. The limit does not apply if the built-in
 * rules find a new danger in the text.
 */
import type { Tx } from "#backbone";
import { DAY_MS, earlier } from "#backbone/basics";
import { type Actor, isStaffOf } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";

const MAX_ALARMS_PER_DAY = 3;

/** The times of each user's latest alarms. `_id` is the user's id. */
export const alarms = declareCollection<{ _id: string; times: Date[]; lastAt: Date }>(
  "alarms",
);

/**
 * Counts an alarm against the actor's limit of three in 24 hours. Staff have no limit, because they record the calls of
 * many people.
 * @returns true if the staff may be alerted, or false if the actor has reached the limit
 */
export async function tryUseAlarmQuota(
  tx: Tx<"tickets">,
  actor: Actor,
  buildingId: string,
): Promise<boolean> {
  if (isStaffOf(actor, buildingId)) return true;
  const filter = { _id: actor.userId };
  const record = await alarms(tx).findOne(filter);
  const recentTimes =
    record?.times.filter((time) => time > earlier(tx.now, DAY_MS)) ?? [];
  if (recentTimes.length >= MAX_ALARMS_PER_DAY) return false;
  const $set = { times: [...recentTimes, tx.now], lastAt: tx.now };
  await alarms(tx).updateOne(filter, { $set }, { upsert: true });
  return true;
}
