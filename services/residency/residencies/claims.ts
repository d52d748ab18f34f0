/** Claims are verified by a code or the contact list; otherwise a manager decides. */

import type { Tx } from "#backbone";
import { DAY_MS, earlier, newId } from "#backbone/basics";
import { hasRoom } from "#shared/mongo/limits";
import { showResidency } from "../buildings/places.ts";
import { type ContactDoc, contactKey, stayOf, VOUCHED } from "../contacts/contacts.ts";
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
import { admit, openBuilding } from "./admit.ts";
import { isOver, OPEN_STAY } from "./stay.ts";
import { remindLater } from "./timers.ts";

interface Claim {
  userId: string;
  unit: UnitDoc;
  /** As chosen by the person. undefined: as stored with the code or contact. */
  relation: Relation | undefined;
}

const SENT_AWAY = ["rejected", "revoked", "ended"] as const;
const NEVER = new Date(0);
const USUAL: Relation = "tenant";

/** @throws AlreadyClaimedError, CodeInvalidError and related errors */
export async function claimByCode(
  tx: Tx<"residency">,
  { code, ...claim }: Claim & { code: string },
) {
  const { userId, unit } = claim;
  const { old, asked } = await askedFor(tx, claim);
  if (old && old.status !== "pending") throw new AlreadyClaimedError();
  const found = await useCode(tx, unit._id, code, await sentAwayAt(tx, userId, unit._id));
  if (!found) return showResidency(tx, old ?? (await wait(tx, asked, unit)));
  const relation = claim.relation ?? found.relation ?? old?.relation ?? USUAL;
  const by = { method: "code", actorId: userId, relation, stay: OPEN_STAY } as const;
  return showResidency(tx, await admit(tx, { unit, old, asked, ...by }));
}

/** @param email verified address, or null @throws AlreadyClaimedError */
export async function claimByList(
  tx: Tx<"residency">,
  { email, ...claim }: Claim & { email: string | null },
) {
  const { userId, unit } = claim;
  const { old, asked } = await askedFor(tx, claim);
  const contact = email === null ? null : await findContact(tx, unit, email, userId);
  // A pending claim is verified if the person has been added to the contact list since.
  if (old && (old.status !== "pending" || !contact)) throw new AlreadyClaimedError();
  if (!contact) return showResidency(tx, await wait(tx, asked, unit));
  return showResidency(tx, await enterByContact(tx, { ...claim, old, asked, contact }));
}

export async function enterByContact(
  tx: Tx<"residency">,
  {
    userId,
    unit,
    relation,
    old,
    asked,
    contact,
  }: Claim & { old: ResidencyDoc | null; asked: ResidencyDoc; contact: ContactDoc },
): Promise<ResidencyDoc> {
  await contacts(tx).updateOne({ _id: contact._id }, { $set: { userId } });
  const by = { method: "contact", actorId: userId, stay: stayOf(contact) } as const;
  return admit(tx, {
    unit,
    old,
    asked,
    ...by,
    relation: relation ?? contact.relation ?? USUAL,
  });
}

/** The existing data of the person and unit, and the new claim. */
export async function askedFor(
  tx: Tx<"residency">,
  { userId, unit, relation = USUAL }: Claim,
) {
  const fresh = newClaim(newId(), userId, unit, relation, tx.now);
  const old = await residencies(tx).findOne({ live: fresh.live as string });
  return { old, asked: old ?? fresh };
}

async function wait(
  tx: Tx<"residency">,
  claim: ResidencyDoc,
  unit: UnitDoc,
): Promise<ResidencyDoc> {
  await openBuilding(tx, claim.unitId);
  await checkClaims(tx, claim.userId);
  await saveResidency(tx, claim, null);
  publishCreated(tx, claim, unit);
  await remindLater(tx, claim);
  return claim;
}

/** Every claim notifies the managers of a building, so nobody may try one flat after the other. */
const MOST_CLAIMS = 5;
const CLAIMS_DAYS = 30;

/** @throws TooManyClaimsError */
async function checkClaims(tx: Tx<"residency">, userId: string): Promise<void> {
  const since = earlier(tx.now, CLAIMS_DAYS * DAY_MS);
  const fits = await hasRoom(tx, {
    collection: residencies,
    per: { userId },
    where: { method: null, createdAt: { $gt: since } },
    most: MOST_CLAIMS,
  });
  if (!fits) throw new TooManyClaimsError(MOST_CLAIMS, CLAIMS_DAYS);
}

/**
 * Somebody removed by a manager can only return with a code or contact created afterwards. Somebody who has moved out
 * can use the old ones.
 */
export async function sentAwayAt(
  tx: Tx<"residency">,
  userId: string,
  unitId: string,
): Promise<Date> {
  const decided = {
    userId,
    unitId,
    status: { $in: [...SENT_AWAY] },
    actorId: { $ne: userId },
  };
  const [last] = await residencies(tx)
    .find(decided, { sort: { updatedAt: -1 }, limit: 1 })
    .toArray();
  return last?.updatedAt ?? NEVER;
}

/** @returns null if the contact list does not contain the address for this unit */
async function findContact(
  tx: Tx<"residency">,
  unit: UnitDoc,
  email: string,
  userId: string,
): Promise<ContactDoc | null> {
  const createdAt = { $gt: await sentAwayAt(tx, userId, unit._id) };
  const contact = await contacts(tx).findOne({
    _id: contactKey({ unitId: unit._id, email }),
    createdAt,
    ...VOUCHED,
  });
  if (!contact) return null;
  const { timeZone } = await openBuilding(tx, unit._id);
  return isOver(stayOf(contact), timeZone, tx.now) ? null : contact;
}

/**
 * If two people use the last remaining use at once, the second is refused.
 * @returns undefined, without using the code, if it is older than the person's removal @throws CodeInvalidError and
 * related errors
 */
async function useCode(
  tx: Tx<"residency">,
  unitId: string,
  code: string,
  sentAway: Date,
): Promise<CodeDoc | undefined> {
  const found = checkCode(
    await codes(tx).findOne({ unitId, codeHash: hashCode(code) }),
    tx.now,
  );
  if (found.createdAt <= sentAway) return undefined;
  await codes(tx).updateOne({ _id: found._id }, { $inc: { uses: 1 } });
  return found;
}
