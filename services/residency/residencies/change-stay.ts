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
  residency: ResidencyDoc,
  lastDay: string,
  actorId: string,
): Promise<ResidencyDoc> {
  // A person who never moved in gets no last day.
  if (residency.status !== "verified")
    return closeNow(tx, residency, "ended", { actorId });
  checkDayOrder({ from: residency.from ?? null, to: lastDay });
  return closeNow(tx, { ...residency, to: lastDay }, "ended", { actorId });
}

/** Sets a residency's last day. If that day has already passed, the residency ends immediately. */
export const setLastDay = (caller: Caller, id: string, lastDay: string) =>
  caller.store.inTransaction(async (tx) => {
    const residency = await loadForDecision(tx, id, caller, "manager or resident");
    const nextStatuses = listNextStatuses(residency.status);
    if (!nextStatuses.includes("ended"))
      throw new IllegalResidencyStepError(residency.status, "ended", nextStatuses);
    const actorId = caller.actor.userId;
    const stay = { from: residency.from ?? null, to: lastDay };
    const updatedResidency = hasEnded(stay, await loadTimeZone(tx, residency), tx.now)
      ? await endWithLastDay(tx, residency, lastDay, actorId)
      : await changeStay(tx, residency, { to: lastDay }, actorId);
    return loadResidencyView(tx, updatedResidency);
  });

export const updateStay = (
  caller: Caller,
  id: string,
  changes: StayChange,
  allowedActors: AllowedActors = "manager",
) =>
  caller.store.inTransaction(async (tx) => {
    const residency = await loadForDecision(tx, id, caller, allowedActors);
    const change = ENDED_STATUSES.includes(residency.status)
      ? correctLastDay
      : changeStay;
    return loadResidencyView(
      tx,
      await change(tx, residency, changes, caller.actor.userId),
    );
  });

const ENDED_STATUSES: readonly ResidencyDoc["status"][] = ["ended", "revoked"];

/**
 * Corrects the last day of a residency that has ended. The new day must be in the past, and no other field can change.
 * @throws IllegalResidencyStepError, StayEmptyError
 */
async function correctLastDay(
  tx: Tx<"residency">,
  residency: ResidencyDoc,
  { to = null, ...otherChanges }: StayChange,
): Promise<ResidencyDoc> {
  const stay = { from: residency.from ?? null, to };
  if (
    Object.keys(otherChanges).length > 0 ||
    !hasEnded(stay, await loadTimeZone(tx, residency), tx.now)
  )
    throw new IllegalResidencyStepError(residency.status, residency.status, []);
  checkDayOrder(stay);
  // `actorId` and `updatedAt` stay unchanged, because they record who ended the residency and when. A code or a contact
  // lets a removed person rejoin only if it was created after that time.
  const updatedResidency: ResidencyDoc = {
    ...residency,
    to,
    version: residency.version + 1,
  };
  await saveResidency(tx, updatedResidency, residency);
  publishStayUpdated(tx, updatedResidency);
  return updatedResidency;
}

/**
 * Changes the dates or the relation of a residency that has not ended, and resets its timers.
 * @throws IllegalResidencyStepError if the residency has ended
 * @throws StayEmptyError, StayOverError, StayBegunError if the dates are invalid
 */
export async function changeStay(
  tx: Tx<"residency">,
  residency: ResidencyDoc,
  changes: StayChange,
  actorId: string,
): Promise<ResidencyDoc> {
  const nextStatuses = listNextStatuses(residency.status);
  if (nextStatuses.length === 0)
    throw new IllegalResidencyStepError(residency.status, residency.status, nextStatuses);
  const timeZone = await loadTimeZone(tx, residency);
  const updatedResidency: ResidencyDoc = revise(residency, tx.now, {
    ...changes,
    ...(residency.status === "verified" && {
      verifiedAt: getVerifiedAt(residency, timeZone),
    }),
    actorId,
  });
  const stay = { from: updatedResidency.from ?? null, to: updatedResidency.to ?? null };
  checkStay(stay, timeZone, tx.now);
  if (residency.status === "verified" && !hasBegun(stay, timeZone, tx.now))
    throw new StayBegunError();
  await saveResidency(tx, updatedResidency, residency);
  await scheduleStayTimers(tx, updatedResidency, timeZone);
  publishStayUpdated(tx, updatedResidency);
  return updatedResidency;
}
