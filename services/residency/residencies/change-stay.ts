/** Changes the first and last day of a residency, when a manager edits them or a resident gives notice. */
import type { Call, Store, Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { revise } from "#shared/revise";
import { loadResidencyView } from "../buildings/place-names.ts";
import {
  AlreadyClaimedError,
  IllegalResidencyStepError,
  StayBegunError,
} from "../errors.ts";
import { publishStayUpdated } from "../events.ts";
import { askAboutHousehold } from "../leaving/household.ts";
import {
  getConfirmedFirstDay,
  listNextStatuses,
  type Relation,
  type ResidencyDoc,
} from "../model.ts";
import {
  addContactOnce,
  loadTimeZone,
  residencies,
  saveResidency,
} from "../repository.ts";
import { approveAndSave } from "./admit.ts";
import { loadAccounts } from "./claimants.ts";
import { prepareJoinRequest } from "./claims.ts";
import { closeNow, loadForDecision, loadUnit } from "./decide.ts";
import { checkDayOrder, checkStay, hasBegun, hasEnded, type Stay } from "./stay.ts";
import { scheduleStayTimers } from "./timers.ts";

type Caller = Parameters<typeof loadForDecision>[2] & {
  store: Store<"residency">;
};

export interface StayChange extends Partial<Stay> {
  relation?: Relation;
  /** Defaults to `from`, because a manager has entered that day for this person. */
  confirmedFrom?: string | null;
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
export async function applyLastDay(
  tx: Tx<"residency">,
  residency: ResidencyDoc,
  lastDay: string,
  actorId: string,
): Promise<ResidencyDoc> {
  const stay = { from: residency.from ?? null, to: lastDay };
  return hasEnded(stay, await loadTimeZone(tx, residency), tx.now)
    ? endWithLastDay(tx, residency, lastDay, actorId)
    : changeStay(tx, residency, { to: lastDay }, actorId);
}

export const setLastDay = (
  caller: Caller,
  id: string,
  lastDay: string,
  answeredFor?: string[],
) =>
  caller.store.inTransaction(async (tx) => {
    const residency = await loadForDecision(tx, id, caller, "manager or resident");
    const nextStatuses = listNextStatuses(residency.status);
    if (!nextStatuses.includes("ended"))
      throw new IllegalResidencyStepError(residency.status, "ended", nextStatuses);
    await askAboutHousehold(tx, residency, caller.actor, answeredFor);
    return loadResidencyView(
      tx,
      await applyLastDay(tx, residency, lastDay, caller.actor.userId),
    );
  });

export async function updateStay(
  caller: Caller & { call: Call },
  id: string,
  changes: StayChange,
) {
  const userIds = await residencies(caller.store.db).distinct("userId", {
    _id: id,
    status: "ended",
  });
  const hasAccount = (await loadAccounts(caller.call, userIds)).size > 0;
  return caller.store.inTransaction(async (tx) => {
    const residency = await loadForDecision(tx, id, caller, "manager");
    const actorId = caller.actor.userId;
    if (changes.to && !residency.to) await askAboutHousehold(tx, residency, caller.actor);
    return loadResidencyView(
      tx,
      ENDED_STATUSES.includes(residency.status)
        ? await correctLastDay(tx, residency, changes, { actorId, hasAccount })
        : await changeStay(tx, residency, changes, actorId),
    );
  });
}

const ENDED_STATUSES: readonly ResidencyDoc["status"][] = ["ended", "revoked"];

/**
 * Creates a new residency to replace one that has ended by mistake, because an ended residency can't be reopened. It
 * keeps the creation time, which decides which of the unit's people is charged, and the time of the verification, which
 * decides what the person reads. If the user has asked to join the unit in the meantime, that request becomes the new
 * residency.
 * @throws AlreadyClaimedError if the user has joined the unit again
 */
export async function continueResidency(
  tx: Tx<"residency">,
  endedResidency: ResidencyDoc,
  { stay, actorId, ...fields }: { stay: Stay; actorId: string; isRestored?: true },
): Promise<ResidencyDoc> {
  const { userId, relation, method, createdAt, contactId, verifiedAt, version } =
    endedResidency;
  const unit = await loadUnit(tx, endedResidency.unitId);
  const { existingResidency, requestedResidency } = await prepareJoinRequest(tx, {
    userId,
    unit,
    relation,
  });
  if (existingResidency && existingResidency.status !== "pending")
    throw new AlreadyClaimedError();
  await saveResidency(
    tx,
    { ...endedResidency, isContinued: true, version: version + 1 },
    endedResidency,
  );
  return approveAndSave(tx, {
    unit,
    existingResidency,
    requestedResidency: {
      ...requestedResidency,
      ...fields,
      ...(contactId && { contactId }),
      ...(verifiedAt && { verifiedAt, interruptedAt: endedResidency.updatedAt }),
      createdAt,
    },
    method: method ?? "review",
    actorId,
    relation,
    stay,
    isFirstDayOwn: getConfirmedFirstDay(endedResidency) !== null,
  });
}

/**
 * Corrects the last day of a residency that has ended. No other field can change. If the new day has not passed, or is
 * null, the person gets their access and their contact back, unless a manager has revoked it or their account is deleted.
 * @throws IllegalResidencyStepError, StayEmptyError, AlreadyClaimedError
 */
async function correctLastDay(
  tx: Tx<"residency">,
  residency: ResidencyDoc,
  { to, ...otherChanges }: StayChange,
  { actorId, hasAccount }: { actorId: string; hasAccount: boolean },
): Promise<ResidencyDoc> {
  const { status, method, isContinued } = residency;
  const illegalStep = () => new IllegalResidencyStepError(status, status, []);
  if (to === undefined || Object.keys(otherChanges).length > 0) throw illegalStep();
  const stay = { from: residency.from ?? null, to };
  if (!hasEnded(stay, await loadTimeZone(tx, residency), tx.now)) {
    if (status !== "ended" || !method || isContinued || !hasAccount) throw illegalStep();
    const { listedAs, buildingId, unitId, userId, relation } = residency;
    if (listedAs)
      await addContactOnce(tx, {
        ...listedAs,
        ...stay,
        id: newId(),
        buildingId,
        unitId,
        userId,
        relation,
        vouchedBy: actorId,
        createdAt: tx.now,
      });
    return continueResidency(tx, residency, { stay, actorId });
  }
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
    ...(changes.from && { confirmedFrom: changes.from }),
    ...changes,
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
