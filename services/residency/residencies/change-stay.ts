/** Changes the first and last day of a residency, when a manager edits them or a resident gives notice. */
import type { Tx } from "#backbone";
import { revise } from "#shared/revise";
import { loadResidencyView } from "../buildings/place-names.ts";
import { IllegalResidencyStepError, StayBegunError } from "../errors.ts";
import { publishStayUpdated } from "../events.ts";
import { listNextStatuses, type Relation, type ResidencyDoc } from "../model.ts";
import { loadTimeZone, saveResidency } from "../repository.ts";
import { type AllowedActors, closeNow, loadForDecision } from "./decide.ts";
import {
  checkDayOrder,
  checkStay,
  getVerifiedAt,
  hasBegun,
  hasEnded,
  type Stay,
} from "./stay.ts";
import { scheduleStayTimers } from "./timers.ts";

type Caller = Parameters<typeof loadForDecision>[2] & {
  store: { inTransaction<R>(work: (tx: Tx<"residency">) => Promise<R>): Promise<R> };
};

export interface StayChange extends Partial<Stay> {
  relation?: Relation;
}

/**
 * Ends a residency now, and stores its last day, which is today or earlier. Fees are charged up to that day.
 * @throws StayEmptyError if the last day is before the first day
 */
export function endWithLastDay(
  tx: Tx<"residency">,
  old: ResidencyDoc,
  lastDay: string,
  actorId: string,
): Promise<ResidencyDoc> {
  // A person who never moved in gets no last day.
  if (old.status !== "verified") return closeNow(tx, old, "ended", { actorId });
  checkDayOrder({ from: old.from ?? null, to: lastDay });
  return closeNow(tx, { ...old, to: lastDay }, "ended", { actorId });
}

/** Sets a residency's last day. If that day has already passed, the residency ends immediately. */
export const setLastDay = (caller: Caller, id: string, lastDay: string) =>
  caller.store.inTransaction(async (tx) => {
    const old = await loadForDecision(tx, id, caller, "manager or resident");
    const nextStatuses = listNextStatuses(old.status);
    if (!nextStatuses.includes("ended"))
      throw new IllegalResidencyStepError(old.status, "ended", nextStatuses);
    const actorId = caller.actor.userId;
    const stay = { from: old.from ?? null, to: lastDay };
    const next = hasEnded(stay, await loadTimeZone(tx, old), tx.now)
      ? await endWithLastDay(tx, old, lastDay, actorId)
      : await changeStay(tx, old, { to: lastDay }, actorId);
    return loadResidencyView(tx, next);
  });

export const updateStay = (
  caller: Caller,
  id: string,
  changes: StayChange,
  right: AllowedActors = "manager",
) =>
  caller.store.inTransaction(async (tx) => {
    const old = await loadForDecision(tx, id, caller, right);
    const change = ENDED_STATUSES.includes(old.status) ? correctLastDay : changeStay;
    return loadResidencyView(tx, await change(tx, old, changes, caller.actor.userId));
  });

const ENDED_STATUSES: readonly ResidencyDoc["status"][] = ["ended", "revoked"];

/**
 * Corrects the last day of a residency that has ended. The new day must be in the past, and no other field can change.
 * @throws IllegalResidencyStepError, StayEmptyError
 */
async function correctLastDay(
  tx: Tx<"residency">,
  old: ResidencyDoc,
  { to = null, ...otherChanges }: StayChange,
): Promise<ResidencyDoc> {
  const stay = { from: old.from ?? null, to };
  if (
    Object.keys(otherChanges).length > 0 ||
    !hasEnded(stay, await loadTimeZone(tx, old), tx.now)
  )
    throw new IllegalResidencyStepError(old.status, old.status, []);
  checkDayOrder(stay);
  // `actorId` and `updatedAt` are not updated, because they record who ended the residency and when. That decides which
  // join codes the person may still use.
  const next: ResidencyDoc = { ...old, to, version: old.version + 1 };
  await saveResidency(tx, next, old);
  publishStayUpdated(tx, next);
  return next;
}

/**
 * Changes the dates or the relation of a residency that has not ended, and resets its timers.
 * @throws IllegalResidencyStepError if the residency has ended
 * @throws StayEmptyError, StayOverError, StayBegunError if the dates are invalid
 */
export async function changeStay(
  tx: Tx<"residency">,
  old: ResidencyDoc,
  changes: StayChange,
  actorId: string,
): Promise<ResidencyDoc> {
  const nextStatuses = listNextStatuses(old.status);
  if (nextStatuses.length === 0)
    throw new IllegalResidencyStepError(old.status, old.status, nextStatuses);
  const timeZone = await loadTimeZone(tx, old);
  const next: ResidencyDoc = revise(old, tx.now, {
    ...changes,
    ...(old.status === "verified" && { verifiedAt: getVerifiedAt(old, timeZone) }),
    actorId,
  });
  const stay = { from: next.from ?? null, to: next.to ?? null };
  checkStay(stay, timeZone, tx.now);
  if (old.status === "verified" && !hasBegun(stay, timeZone, tx.now))
    throw new StayBegunError();
  await saveResidency(tx, next, old);
  await scheduleStayTimers(tx, next, timeZone);
  publishStayUpdated(tx, next);
  return next;
}
