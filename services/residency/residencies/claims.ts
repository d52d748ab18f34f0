/**
 * Handles claims, which are users' requests to join a unit. A join code or an entry on the contact list verifies a
 * claim at once. Otherwise the claim waits for a manager's decision.
 */

import type { Tx } from "#backbone";
import { DAY_MS, earlier, newId } from "#backbone/basics";
import { canAddWithinLimit } from "#shared/mongo/limits";
import { loadResidencyView } from "../buildings/place-names.ts";
import {
  type ContactDoc,
  contactKey,
  toStay,
  VOUCHED_FILTER,
} from "../contacts/contacts.ts";
import { AlreadyClaimedError, TooManyClaimsError } from "../errors.ts";
import { publishCreated } from "../events.ts";
import {
  type CodeDoc,
  checkCode,
  hashCode,
  newClaim,
  type Relation,
  type ResidencyDoc,
  type UnitDoc,
} from "../model.ts";
import { codes, contacts, residencies, saveResidency } from "../repository.ts";
import { admit, lockUnitAndLoadBuilding } from "./admit.ts";
import { hasEnded, OPEN_STAY } from "./stay.ts";
import { scheduleReminder } from "./timers.ts";

interface Claim {
  userId: string;
  unit: UnitDoc;
  /** The relation that the user has chosen. If undefined, the relation stored with the code or the contact is used. */
  relation: Relation | undefined;
}

const ENDED_STATUSES = ["rejected", "revoked", "ended"] as const;
const EPOCH = new Date(0);
const DEFAULT_RELATION: Relation = "tenant";

/**
 * Lets the user join the unit with a code. If the code was created before the user was removed from the unit, the
 * request waits for a manager's decision instead.
 * @throws AlreadyClaimedError, CodeInvalidError, CodeExpiredError, CodeUsedUpError
 */
export async function claimByCode(
  tx: Tx<"residency">,
  { code, ...claim }: Claim & { code: string },
) {
  const { userId, unit } = claim;
  const { old, requested } = await prepareClaim(tx, claim);
  if (old && old.status !== "pending") throw new AlreadyClaimedError();
  const codeDoc = await consumeCode(
    tx,
    unit._id,
    code,
    await findLastRemovalTime(tx, userId, unit._id),
  );
  if (!codeDoc)
    return loadResidencyView(tx, old ?? (await savePendingClaim(tx, requested, unit)));
  const relation =
    claim.relation ?? codeDoc.relation ?? old?.relation ?? DEFAULT_RELATION;
  const decision = {
    method: "code",
    actorId: userId,
    relation,
    stay: OPEN_STAY,
  } as const;
  return loadResidencyView(tx, await admit(tx, { unit, old, requested, ...decision }));
}

/**
 * Lets the user join the unit if their e-mail address is on its contact list. Otherwise the request waits for a
 * manager's decision.
 * @param email the user's verified address, or null
 * @throws AlreadyClaimedError
 */
export async function claimByContactList(
  tx: Tx<"residency">,
  { email, ...claim }: Claim & { email: string | null },
) {
  const { userId, unit } = claim;
  const { old, requested } = await prepareClaim(tx, claim);
  const contact = email === null ? null : await findContact(tx, unit, email, userId);
  // Repeating a pending request is allowed only if the user has been added to the contact list since, which then
  // verifies the request.
  if (old && (old.status !== "pending" || !contact)) throw new AlreadyClaimedError();
  if (!contact) return loadResidencyView(tx, await savePendingClaim(tx, requested, unit));
  return loadResidencyView(
    tx,
    await admitByContact(tx, { ...claim, old, requested, contact }),
  );
}

export async function admitByContact(
  tx: Tx<"residency">,
  {
    userId,
    unit,
    relation,
    old,
    requested,
    contact,
  }: Claim & { old: ResidencyDoc | null; requested: ResidencyDoc; contact: ContactDoc },
): Promise<ResidencyDoc> {
  await contacts(tx).updateOne({ _id: contact._id }, { $set: { userId } });
  const decision = { method: "contact", actorId: userId, stay: toStay(contact) } as const;
  return admit(tx, {
    unit,
    old,
    requested,
    ...decision,
    relation: relation ?? contact.relation ?? DEFAULT_RELATION,
  });
}

/**
 * Loads the user's current residency in the unit (`old`), or null if there is none. `requested` is that residency, or
 * else a new pending one that is not saved yet.
 */
export async function prepareClaim(
  tx: Tx<"residency">,
  { userId, unit, relation = DEFAULT_RELATION }: Claim,
) {
  const newRequest = newClaim(newId(), userId, unit, relation, tx.now);
  const old = await residencies(tx).findOne({ live: newRequest.live as string });
  return { old, requested: old ?? newRequest };
}

async function savePendingClaim(
  tx: Tx<"residency">,
  claim: ResidencyDoc,
  unit: UnitDoc,
): Promise<ResidencyDoc> {
  await lockUnitAndLoadBuilding(tx, claim.unitId);
  await checkClaimLimit(tx, claim.userId);
  await saveResidency(tx, claim, null);
  publishCreated(tx, claim, unit);
  await scheduleReminder(tx, claim);
  return claim;
}

/**
 * The maximum number of a user's recent requests to join that were never verified. Every request notifies the
 * building's managers, so nobody may try one unit after another.
 */
const MAX_UNVERIFIED_CLAIMS = 5;
const CLAIM_WINDOW_DAYS = 30;

/**
 * Checks that the user has not made too many unverified requests to join recently.
 * @throws TooManyClaimsError
 */
async function checkClaimLimit(tx: Tx<"residency">, userId: string): Promise<void> {
  const since = earlier(tx.now, CLAIM_WINDOW_DAYS * DAY_MS);
  const isBelowLimit = await canAddWithinLimit(tx, {
    collection: residencies,
    per: { userId },
    where: { method: null, createdAt: { $gt: since } },
    most: MAX_UNVERIFIED_CLAIMS,
  });
  if (!isBelowLimit)
    throw new TooManyClaimsError(MAX_UNVERIFIED_CLAIMS, CLAIM_WINDOW_DAYS);
}

/**
 * Returns when a manager or the move-out timer last ended, rejected or revoked the user's residency in this unit, or
 * the epoch if that never happened. The user can rejoin only with a code or contact created after that time. Ending
 * one's own residency at once does not count.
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
    createdAt,
    ...VOUCHED_FILTER,
  });
  if (!contact) return null;
  const { timeZone } = await lockUnitAndLoadBuilding(tx, unit._id);
  return hasEnded(toStay(contact), timeZone, tx.now) ? null : contact;
}

/**
 * Counts one use of the code. If two users take the last use at once, their transactions conflict, and the second user
 * is rejected.
 * @returns undefined, without using the code, if the code was created before the user was removed from the unit
 * @throws CodeInvalidError, CodeExpiredError, CodeUsedUpError
 */
async function consumeCode(
  tx: Tx<"residency">,
  unitId: string,
  code: string,
  removedAt: Date,
): Promise<CodeDoc | undefined> {
  const codeDoc = checkCode(
    await codes(tx).findOne({ unitId, codeHash: hashCode(code) }),
    tx.now,
  );
  if (codeDoc.createdAt <= removedAt) return undefined;
  await codes(tx).updateOne({ _id: codeDoc._id }, { $inc: { uses: 1 } });
  return codeDoc;
}
