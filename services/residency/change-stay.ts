/** Changes the dates of a residency, for managers and for residents who give notice. */
import type { Tx } from "#backbone";
import { decidable, leaveNow, type Right } from "./decide.ts";
import { IllegalResidencyStepError, StayBegunError } from "./errors.ts";
import { publishStayUpdated } from "./facts.ts";
import { legalSteps, type Relation, type ResidencyDoc } from "./model.ts";
import { showResidency } from "./places.ts";
import { saveResidency, zoneOf } from "./repository.ts";
import { checkStay, hasBegun, isOver, type Stay, verifiedSince } from "./stay.ts";
import { planStay } from "./timers.ts";

type Caller = Parameters<typeof decidable>[2] & {
  store: { inTransaction<R>(work: (tx: Tx<"residency">) => Promise<R>): Promise<R> };
};

export interface StayChange extends Partial<Stay> {
  relation?: Relation;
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
      ? await leaveNow(tx, old, "ended", { actorId })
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
    return showResidency(tx, await changeStay(tx, old, changes, caller.actor.userId));
  });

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
  const next: ResidencyDoc = {
    ...old,
    ...changes,
    ...(old.status === "verified" && { verifiedAt: verifiedSince(old, timeZone) }),
    actorId,
    version: old.version + 1,
    updatedAt: tx.now,
  };
  const stay = { from: next.from ?? null, to: next.to ?? null };
  checkStay(stay, timeZone, tx.now);
  if (old.status === "verified" && !hasBegun(stay, timeZone, tx.now))
    throw new StayBegunError();
  await saveResidency(tx, next, old);
  await planStay(tx, next, timeZone);
  publishStayUpdated(tx, next);
  return next;
}
