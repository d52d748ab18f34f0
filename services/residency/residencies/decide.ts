/**
 * Changes a residency's status when a manager or the resident decides about it. Each change is saved and published in
 * one transaction.
 */

import type { Store, Tx } from "#backbone";
import { checkVersion, ForbiddenError, NotFoundError } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import { loadResidencyView } from "../buildings/place-names.ts";
import { publishResidenciesClosed } from "../events.ts";
import { askAboutHousehold, endPartnerInvitations } from "../leaving/household.ts";
import {
  canSeeResidency,
  changeStatus,
  type ResidencyDoc,
  type UnitDoc,
} from "../model.ts";
import {
  deleteLinkedContacts,
  residencies,
  saveResidency,
  units,
} from "../repository.ts";
import { approveAndSave } from "./admit.ts";
import type { Stay } from "./stay.ts";

interface Caller {
  actor: Actor;
  store: Store<"residency">;
  ifMatch: number | undefined;
}

/** Who may make a change to a residency. Residents may only end their own residency. */
type AllowedActors = "manager" | "manager or resident";

/**
 * Loads a residency, and checks that the caller may change it.
 * @throws NotFoundError, ForbiddenError, VersionMismatchError
 */
export async function loadForDecision(
  tx: Tx<"residency">,
  id: string,
  { actor, ifMatch }: Omit<Caller, "store">,
  allowedActors: AllowedActors,
): Promise<ResidencyDoc> {
  const residency = await residencies(tx).findOne({ _id: id });
  if (!residency || !canSeeResidency(actor, residency))
    throw new NotFoundError("The residency");
  const isOwnResidency =
    allowedActors === "manager or resident" && residency.userId === actor.userId;
  if (!isOwnResidency && !isManagerOf(actor, residency.buildingId))
    throw new ForbiddenError("Only a manager of the building can decide this.");
  checkVersion(residency, ifMatch);
  return residency;
}

/**
 * Loads a unit within a transaction.
 * @throws NotFoundError
 */
export async function loadUnit(tx: Tx<"residency">, unitId: string): Promise<UnitDoc> {
  const unit = await units(tx).findOne({ _id: unitId });
  if (!unit) throw new NotFoundError("The unit");
  return unit;
}

/**
 * Approves a request to join a unit on a manager's decision, optionally with a first and a last day.
 * @throws NotFoundError, ForbiddenError, VersionMismatchError, IllegalResidencyStepError
 * @throws StayEmptyError, StayOverError if the days are invalid
 */
export const approveResidency = (caller: Caller, id: string, days: Partial<Stay>) =>
  caller.store.inTransaction(async (tx) => {
    const residency = await loadForDecision(tx, id, caller, "manager");
    const unit = await loadUnit(tx, residency.unitId);
    const { from = null, to = residency.to ?? null } = days;
    const decision = {
      method: "review",
      actorId: caller.actor.userId,
      relation: residency.relation,
    } as const;
    return loadResidencyView(
      tx,
      await approveAndSave(tx, {
        unit,
        existingResidency: residency,
        requestedResidency: residency,
        ...decision,
        stay: { from, to },
        isFirstDayOwn: true,
      }),
    );
  });

export interface CloseRequest {
  id: string;
  to: "rejected" | "revoked" | "ended";
  reason?: string;
  answeredFor?: string[];
}

/**
 * Rejects, revokes or ends a residency. Only managers can reject or revoke, while residents can also end their own
 * residency.
 * @throws NotFoundError, ForbiddenError, VersionMismatchError, IllegalResidencyStepError
 */
export const closeResidency = (
  caller: Caller,
  { id, to, reason, answeredFor }: CloseRequest,
) =>
  caller.store.inTransaction(async (tx) => {
    const residency = await loadForDecision(
      tx,
      id,
      caller,
      to === "ended" ? "manager or resident" : "manager",
    );
    await askAboutHousehold(tx, residency, caller.actor, answeredFor);
    const actorId = caller.actor.userId;
    const decision = { actorId, ...(reason !== undefined && { reason }) };
    // If a manager ends somebody's pending request to join, it is stored as rejected, because the user is notified of a
    // rejection. The status `ended` would mean that the user withdrew the request, which causes no notification.
    const isEndedByManager =
      to === "ended" && residency.status === "pending" && residency.userId !== actorId;
    return loadResidencyView(
      tx,
      await closeNow(tx, residency, isEndedByManager ? "rejected" : to, decision),
    );
  });

export async function closeNow(
  tx: Tx<"residency">,
  residency: ResidencyDoc,
  to: CloseRequest["to"],
  decision: { actorId: string; reason?: string },
): Promise<ResidencyDoc> {
  const closedResidency = changeStatus(residency, to, decision, tx.now);
  await saveResidency(tx, closedResidency, residency);
  // Deletes the user's contact in this unit, because it would otherwise let the user join again at once.
  if (to !== "rejected") await deleteLinkedContacts(tx, closedResidency);
  if (to === "revoked") await endPartnerInvitations(tx, closedResidency);
  await publishResidenciesClosed(tx, [closedResidency], to);
  return closedResidency;
}
