/** Changes the status of a residency: reads, decides, writes and publishes. */

import type { Store, Tx } from "#backbone";
import { checkVersion, ForbiddenError, NotFoundError } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import { showResidency } from "../buildings/places.ts";
import { publishUnverified } from "../events.ts";
import { canSee, type ResidencyDoc, step, type UnitDoc } from "../model.ts";
import { dropContacts, residencies, saveResidency, units } from "../repository.ts";
import { admit } from "./admit.ts";
import type { Stay } from "./stay.ts";

interface Caller {
  actor: Actor;
  store: Store<"residency">;
  ifMatch: number | undefined;
}

/** Who may decide. Residents can move out by themselves. */
export type Right = "manager" | "manager or resident";

/**
 * Returns the residency if the caller may decide about it. @throws NotFoundError, ForbiddenError, VersionMismatchError
 */
export async function decidable(
  tx: Tx<"residency">,
  id: string,
  { actor, ifMatch }: Omit<Caller, "store">,
  right: Right,
): Promise<ResidencyDoc> {
  const old = await residencies(tx).findOne({ _id: id });
  if (!old || !canSee(actor, old)) throw new NotFoundError("The residency");
  const isTheirs = right === "manager or resident" && old.userId === actor.userId;
  if (!isTheirs && !isManagerOf(actor, old.buildingId))
    throw new ForbiddenError("Only a manager of the building can decide this.");
  checkVersion(old, ifMatch);
  return old;
}

/** @throws NotFoundError */
export async function unitOf(tx: Tx<"residency">, unitId: string): Promise<UnitDoc> {
  const unit = await units(tx).findOne({ _id: unitId });
  if (!unit) throw new NotFoundError("The unit");
  return unit;
}

/** @throws the errors of `decidable`, and IllegalResidencyStepError */
export const verify = (caller: Caller, id: string, days: Partial<Stay>) =>
  caller.store.inTransaction(async (tx) => {
    const old = await decidable(tx, id, caller, "manager");
    const unit = await unitOf(tx, old.unitId);
    const { from = null, to = old.to ?? null } = days;
    const by = {
      method: "review",
      actorId: caller.actor.userId,
      relation: old.relation,
    } as const;
    return showResidency(
      tx,
      await admit(tx, { unit, old, asked: old, ...by, stay: { from, to } }),
    );
  });

export interface Leaving {
  id: string;
  to: "rejected" | "revoked" | "ended";
  reason?: string;
}

/** @throws the errors of `decidable`, and IllegalResidencyStepError */
export const leave = (caller: Caller, { id, to, reason }: Leaving) =>
  caller.store.inTransaction(async (tx) => {
    const old = await decidable(
      tx,
      id,
      caller,
      to === "ended" ? "manager or resident" : "manager",
    );
    const actorId = caller.actor.userId;
    const by = { actorId, ...(reason !== undefined && { reason }) };
    // People withdraw their own claims in silence. If a manager ends one, its author must hear of it.
    const isRefused =
      to === "ended" && old.status === "pending" && old.userId !== actorId;
    return showResidency(tx, await leaveNow(tx, old, isRefused ? "rejected" : to, by));
  });

export async function leaveNow(
  tx: Tx<"residency">,
  old: ResidencyDoc,
  to: Leaving["to"],
  by: { actorId: string; reason?: string },
): Promise<ResidencyDoc> {
  const next = step(old, to, by, tx.now);
  await saveResidency(tx, next, old);
  // Otherwise the contact list would let them in again immediately.
  if (to !== "rejected") await dropContacts(tx, next);
  await publishUnverified(tx, next, to);
  return next;
}
