/**
 * Handles users' requests to join a unit, which the API calls claims. A join code or an entry on the contact list
 * approves a request at once. Otherwise the request waits for a manager's decision.
 */

import type { Tx } from "#backbone";
import { DAY_MS, earlier, newId } from "#backbone/basics";
import { canAddWithinLimit } from "#shared/mongo/limits";
import { loadResidencyView } from "../buildings/place-names.ts";
import { loadCodeCheck } from "../codes/validity.ts";
import {
  type ContactDoc,
  contactKey,
  toStay,
  VOUCHED_FILTER,
} from "../contacts/contacts.ts";
import { hasOwnFirstDay } from "../contacts/first-day.ts";
import { AlreadyClaimedError, CodeInvalidError, TooManyClaimsError } from "../errors.ts";
import { publishCreated } from "../events.ts";
import {
  buildJoinRequest,
  checkCode,
  hashCode,
  type Relation,
  type ResidencyDoc,
  type UnitDoc,
} from "../model.ts";
import { codes, contacts, residencies, saveResidency } from "../repository.ts";
import { approveAndSave, lockUnitAndLoadBuilding } from "./admit.ts";
import { hasEnded } from "./stay.ts";
import { scheduleReminder } from "./timers.ts";

interface JoinRequest {
  userId: string;
  unit: UnitDoc;
  /** The relation that the user has chosen. If undefined, the relation stored with the code or the contact is used. */
  relation: Relation | undefined;
}

const ENDED_STATUSES = ["rejected", "revoked", "ended"] as const;
const EPOCH = new Date(0);
const DEFAULT_RELATION: Relation = "tenant";

/** Owners read documents that others can't, so only a manager says who is one. */
const claimsOwnership = (
  relation: Relation | undefined,
  given: { relation?: Relation | null },
): boolean => relation === "owner" && given.relation !== "owner";

/**
 * Lets the user join the unit with a code. A personal code joins its entry on the contact list. If the code may be in
 * the hands of somebody who has left, was created before the user was removed from the unit, or is not for an owner as
 * the user claims to be, the request waits for a manager's decision instead, and the code stays unused.
 * @throws AlreadyClaimedError, CodeInvalidError, CodeExpiredError, CodeUsedUpError
 */
export async function joinByCode(
  tx: Tx<"residency">,
  { code, ...joinRequest }: JoinRequest & { code: string },
) {
  const { userId, unit } = joinRequest;
  const request = await prepareJoinRequest(tx, joinRequest);
  const { existingResidency, requestedResidency } = request;
  if (existingResidency && existingResidency.status !== "pending")
    throw new AlreadyClaimedError();
  const codeDoc = checkCode(
    await codes(tx).findOne({ unitId: unit._id, codeHash: hashCode(code) }),
    tx.now,
  );
  const { status, contact } = (await loadCodeCheck(tx, unit, tx.now))(codeDoc);
  if (status === "ended") throw new CodeInvalidError();
  const relation = contact
    ? (contact.relation ?? DEFAULT_RELATION)
    : (joinRequest.relation ?? codeDoc.relation ?? requestedResidency.relation);
  if (
    status === "claim_only" ||
    claimsOwnership(relation, contact ?? codeDoc) ||
    codeDoc.createdAt <= (await findLastRemovalTime(tx, userId, unit._id))
  )
    return loadResidencyView(
      tx,
      existingResidency ??
        (await savePendingRequest(tx, { ...requestedResidency, relation }, unit)),
    );
  // If two users take the last use at once, their transactions conflict here, and the second user is rejected.
  await codes(tx).updateOne({ _id: codeDoc._id }, { $inc: { uses: 1 } });
  if (contact) await contacts(tx).updateOne({ _id: contact._id }, { $set: { userId } });
  const stay = toStay(contact ?? {});
  const decision = { method: "code", actorId: userId, relation, stay } as const;
  return loadResidencyView(
    tx,
    await approveAndSave(tx, {
      unit,
      ...request,
      ...decision,
      isFirstDayOwn: !!contact && hasOwnFirstDay(contact),
    }),
  );
}

/**
 * Lets the user join the unit if their e-mail address is on its contact list. Otherwise the request waits for a
 * manager's decision.
 * @param email the user's verified address, or null
 * @throws AlreadyClaimedError
 */
export async function joinByContactList(
  tx: Tx<"residency">,
  { email, ...joinRequest }: JoinRequest & { email: string | null },
) {
  const { userId, unit } = joinRequest;
  const { existingResidency, requestedResidency } = await prepareJoinRequest(
    tx,
    joinRequest,
  );
  const listed = email === null ? null : await findContact(tx, unit, email, userId);
  const contact =
    listed && !claimsOwnership(joinRequest.relation, listed) ? listed : null;
  // Repeating a pending request is allowed only if the user has been added to the contact list since, which then
  // verifies the request.
  if (existingResidency && (existingResidency.status !== "pending" || !contact))
    throw new AlreadyClaimedError();
  if (!contact)
    return loadResidencyView(tx, await savePendingRequest(tx, requestedResidency, unit));
  return loadResidencyView(
    tx,
    await approveByContact(tx, {
      ...joinRequest,
      existingResidency,
      requestedResidency,
      contact,
    }),
  );
}

export async function approveByContact(
  tx: Tx<"residency">,
  {
    userId,
    unit,
    relation,
    existingResidency,
    requestedResidency,
    contact,
  }: JoinRequest & {
    existingResidency: ResidencyDoc | null;
    requestedResidency: ResidencyDoc;
    contact: ContactDoc;
  },
): Promise<ResidencyDoc> {
  await contacts(tx).updateOne({ _id: contact._id }, { $set: { userId } });
  const decision = { method: "contact", actorId: userId, stay: toStay(contact) } as const;
  return approveAndSave(tx, {
    unit,
    existingResidency,
    requestedResidency,
    ...decision,
    relation: relation ?? contact.relation ?? DEFAULT_RELATION,
    isFirstDayOwn: hasOwnFirstDay(contact),
  });
}

/**
 * Loads the user's current residency in the unit as `existingResidency`, which is null if there is none.
 * `requestedResidency` is the same residency, or else a new pending one that is not saved yet.
 */
export async function prepareJoinRequest(
  tx: Tx<"residency">,
  { userId, unit, relation = DEFAULT_RELATION }: JoinRequest,
) {
  const newRequest = buildJoinRequest(newId(), userId, unit, relation, tx.now);
  const existingResidency = await residencies(tx).findOne({
    live: newRequest.live as string,
  });
  return { existingResidency, requestedResidency: existingResidency ?? newRequest };
}

async function savePendingRequest(
  tx: Tx<"residency">,
  joinRequest: ResidencyDoc,
  unit: UnitDoc,
): Promise<ResidencyDoc> {
  await lockUnitAndLoadBuilding(tx, joinRequest.unitId);
  await checkJoinRequestLimit(tx, joinRequest.userId);
  await saveResidency(tx, joinRequest, null);
  publishCreated(tx, joinRequest, unit);
  await scheduleReminder(tx, joinRequest);
  return joinRequest;
}

/**
 * The maximum number of a user's recent requests to join that were never approved. Every request notifies the
 * building's managers, so the limit keeps a user from trying one unit after another.
 */
const MAX_UNAPPROVED_REQUESTS = 5;
const REQUEST_WINDOW_DAYS = 30;

/**
 * Checks that the user has not made too many unverified requests to join recently.
 * @throws TooManyClaimsError
 */
async function checkJoinRequestLimit(tx: Tx<"residency">, userId: string): Promise<void> {
  const since = earlier(tx.now, REQUEST_WINDOW_DAYS * DAY_MS);
  const isBelowLimit = await canAddWithinLimit(tx, {
    collection: residencies,
    per: { userId },
    where: { method: null, createdAt: { $gt: since } },
    most: MAX_UNAPPROVED_REQUESTS,
  });
  if (!isBelowLimit)
    throw new TooManyClaimsError(MAX_UNAPPROVED_REQUESTS, REQUEST_WINDOW_DAYS);
}

/**
 * Returns when the user was last removed from this unit, by a manager or by the move-out timer. A rejected request
 * counts as a removal, but ending one's own residency immediately does not. Returns 1 January 1970 if there was no
 * removal. Callers accept only codes and contacts that were created after this time.
 */
export async function findLastRemovalTime(
  tx: Tx<"residency">,
  userId: string,
  unitId: string,
): Promise<Date> {
  const removedByOthersFilter = {
    userId,
    unitId,
    status: { $in: [...ENDED_STATUSES] },
    actorId: { $ne: userId },
  };
  const [lastRemoval] = await residencies(tx)
    .find(removedByOthersFilter, { sort: { updatedAt: -1 }, limit: 1 })
    .toArray();
  return lastRemoval?.updatedAt ?? EPOCH;
}

/**
 * Finds the unit's contact with this e-mail address. Returns null if there is none, or if it can't verify the user, for
 * example because its last day has passed.
 */
async function findContact(
  tx: Tx<"residency">,
  unit: UnitDoc,
  email: string,
  userId: string,
): Promise<ContactDoc | null> {
  const createdAt = { $gt: await findLastRemovalTime(tx, userId, unit._id) };
  const contact = await contacts(tx).findOne({
    _id: contactKey({ unitId: unit._id, email }),
    userId: { $in: [null, userId] },
    createdAt,
    ...VOUCHED_FILTER,
  });
  if (!contact) return null;
  const { timeZone } = await lockUnitAndLoadBuilding(tx, unit._id);
  return hasEnded(toStay(contact), timeZone, tx.now) ? null : contact;
}
