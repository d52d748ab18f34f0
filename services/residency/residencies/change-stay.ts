/** Changes the dates of a residency, for managers and for residents who give notice. */
import type { Tx } from "#backbone";
import { revise } from "#shared/revise";
import { showResidency } from "../buildings/places.ts";
import { IllegalResidencyStepError, StayBegunError } from "../errors.ts";
import { publishStayUpdated } from "../events.ts";
import { legalSteps, type Relation, type ResidencyDoc } from "../model.ts";
import { saveResidency, zoneOf } from "../repository.ts";
import { decidable, leaveNow, type Right } from "./decide.ts";
import {
  checkOrder,
  checkStay,
  hasBegun,
  isOver,
  type Stay,
  verifiedSince,
} from "./stay.ts";
import { planStay } from "./timers.ts";

type Caller = Parameters<typeof decidable>[2] & {
  store: { inTransaction<R>(work: (tx: Tx<"residency">) => Promise<R>): Promise<R> };
};

export interface StayChange extends Partial<Stay> {
  relation?: Relation;
}

/** Ends a residency whose last day is not in the future, and keeps that day: fees are charged by it. @throws StayEmptyError */
export function leaveOn(
  tx: Tx<"residency">,
  old: ResidencyDoc,
  on: string,
  actorId: string,
): Promise<ResidencyDoc> {
  // Somebody who has not moved in has no last day.
  if (old.status !== "verified") return leaveNow(tx, old, "ended", { actorId });
  checkOrder({ from: old.from ?? null, to: on });
  return leaveNow(tx, { ...old, to: on }, "ended", { actorId });
}

/** Sets the last day. If it has passed, the residency ends immediately. */
export const endLater = (caller: Caller, id: string, on: string) =>
  caller.store.inTransaction(async (tx) => {
    const old = await decidable(tx, id, caller, "manager or resident");
    const legal = legalSteps(old.status);
    if (!legal.includes("ended"))
      throw new IllegalResidencyStepError(old.status, "ended", legal);
    const actorId = caller.actor.userId;
    const stay = { from: old.from ?? null, to: on };
    const next = isOver(stay, await zoneOf(tx, old), tx.now)
      ? await leaveOn(tx, old, on, actorId)
      : await changeStay(tx, old, { to: on }, actorId);
    return showResidency(tx, next);
  });

export const updateStay = (
  caller: Caller,
  id: string,
  changes: StayChange,
  right: Right = "manager",
) =>
  caller.store.inTransaction(async (tx) => {
    const old = await decidable(tx, id, caller, right);
    const change = HAS_LEFT.includes(old.status) ? correctLastDay : changeStay;
    return showResidency(tx, await change(tx, old, changes, caller.actor.userId));
  });

const HAS_LEFT: readonly ResidencyDoc["status"][] = ["ended", "revoked"];

/**
 * After a move-out, only its day can change, to one that has passed.
 * @throws IllegalResidencyStepError, StayEmptyError
 */
async function correctLastDay(
  tx: Tx<"residency">,
  old: ResidencyDoc,
  { to = null, ...others }: StayChange,
): Promise<ResidencyDoc> {
  const stay = { from: old.from ?? null, to };
  if (Object.keys(others).length > 0 || !isOver(stay, await zoneOf(tx, old), tx.now))
    throw new IllegalResidencyStepError(old.status, old.status, []);
  checkOrder(stay);
  // `actorId` and `updatedAt` stay: they tell who has sent the person away, and which codes are older than that.
  const next: ResidencyDoc = { ...old, to, version: old.version + 1 };
  await saveResidency(tx, next, old);
  publishStayUpdated(tx, next);
  return next;
}

/** @throws IllegalResidencyStepError if it has ended, StayEmptyError, StayOverError, StayBegunError */
export async function changeStay(
  tx: Tx<"residency">,
  old: ResidencyDoc,
  changes: StayChange,
  actorId: string,
): Promise<ResidencyDoc> {
  const legal = legalSteps(old.status);
  if (legal.length === 0)
    throw new IllegalResidencyStepError(old.status, old.status, legal);
  const timeZone = await zoneOf(tx, old);
  const next: ResidencyDoc = revise(old, tx.now, {
    ...changes,
    ...(old.status === "verified" && { verifiedAt: verifiedSince(old, timeZone) }),
    actorId,
  });
  const stay = { from: next.from ?? null, to: next.to ?? null };
  checkStay(stay, timeZone, tx.now);
  if (old.status === "verified" && !hasBegun(stay, timeZone, tx.now))
    throw new StayBegunError();
  await saveResidency(tx, next, old);
  await planStay(tx, next, timeZone);
  publishStayUpdated(tx, next);
  return next;
}
