/**
 * Handles a deleted user account: ends its residencies and erases its personal data. Owners and tenants stay on the
 * contact list by name, because they still owe fees.
 */
import { type JobKind, type Tx, untilDone } from "#backbone";
import { later, MINUTE_MS, newId } from "#backbone/basics";
import { blankAnswersWith } from "#backbone/support";
import { loadPlaceNames } from "../buildings/place-names.ts";
import { publishResidenciesClosed } from "../events.ts";
import { ACCOUNT_DELETED, changeStatus, type ResidencyDoc } from "../model.ts";
import {
  contacts,
  residencies,
  retirementSnapshots,
  saveResidency,
} from "../repository.ts";
import { type Account, findMatchingContact } from "../residencies/occupants.ts";
import type { ContactDoc } from "./contacts.ts";
import { eraseFormerStays, keepErasedStays } from "./former-stays.ts";
import { buildPayerRecord, isCurrentPayer, toPayerRecord } from "./payer-records.ts";
import { eraseDetailsOfRecords, eraseDetailsWithEmail } from "./predecessor-details.ts";

type ResidencyTx = Tx<"residency">;

const JOB_KIND = "erase-login";
/**
 * How long to wait for the iam service to send a deleted user's name. The name normally arrives within seconds, but its
 * event may be late or lost.
 */
const WAIT_FOR_NAME_MS = 10 * MINUTE_MS;

async function savePayerRecord(tx: ResidencyTx, payerContact: ContactDoc): Promise<void> {
  const { buildingId, unitId, id: contactId, formerLogin } = payerContact;
  const sameKeyContact = await contacts(tx).findOne({ _id: payerContact._id });
  await contacts(tx).insertOne(
    sameKeyContact
      ? { ...payerContact, _id: `${payerContact._id} ${contactId}` }
      : payerContact,
  );
  const { unitName } = (await loadPlaceNames(tx, [payerContact]))(payerContact);
  const residencyId = formerLogin?.residency?.id ?? null;
  tx.publish(
    "contact.login_deleted",
    { contactId, buildingId, unitId, unitName, residencyId },
    { aggregateId: contactId },
  );
}

async function endResidency(tx: ResidencyTx, residency: ResidencyDoc): Promise<void> {
  const to = residency.status === "pending" ? "rejected" : "ended";
  const endedResidency = {
    ...changeStatus(
      residency,
      to,
      { actorId: residency.userId, reason: ACCOUNT_DELETED },
      tx.now,
    ),
    ...(isCurrentPayer(residency) && { isContinued: true }),
  };
  await saveResidency(tx, endedResidency, residency);
  await publishResidenciesClosed(tx, [endedResidency], to);
}

/**
 * Ends a deleted user's residencies and deletes their contacts. An owner or tenant still owes fees, so they get a new
 * contact that has their name but no account. It is safe to call this more than once, and before or after the event
 * `user.deleted` is handled.
 */
export async function eraseDeletedUser(
  tx: ResidencyTx,
  userId: string,
  account?: Account,
): Promise<void> {
  await residencies(tx).updateMany({ userId }, { $unset: { listedAs: "" } });
  const userResidencies = await residencies(tx)
    .find({ userId }, { sort: { _id: -1 } })
    .toArray();
  const erasedContacts = await contacts(tx).find({ userId }).toArray();
  for (const residency of userResidencies) {
    // The unit's list may have another address of the person than their account.
    if (residency.contactId)
      await eraseDetailsOfRecords(tx, residency.unitId, [residency.contactId]);
    const unitContacts = await contacts(tx).find({ unitId: residency.unitId }).toArray();
    // Looks for the user's entry on this unit's contact list. A request to join that was never approved has none.
    // Replacement contacts, which an earlier call of this function created for this user, are skipped.
    const canHaveContact =
      residency.method !== null && residency.isContinued === undefined;
    const candidates = unitContacts.filter(
      ({ formerLogin }) => formerLogin?.residency?.userId !== userId,
    );
    const contact = canHaveContact
      ? findMatchingContact(candidates, residency, account)
      : undefined;
    if (contact) {
      erasedContacts.push(contact);
      await contacts(tx).deleteOne({ _id: contact._id });
    }
    if (isCurrentPayer(residency))
      await savePayerRecord(tx, buildPayerRecord(residency, contact, account, tx.now));
    else if (contact) await keepErasedStays(tx, contact);
    if (residency.live !== undefined) await endResidency(tx, residency);
  }
  const recordIds = userResidencies.flatMap(({ contactId }) => contactId ?? []);
  await eraseFormerStays(tx, { _id: { $in: recordIds } });
  await contacts(tx).deleteMany({ userId });
  await retirementSnapshots(tx).updateMany(
    { $or: [{ "residents.userId": userId }, { "contacts.userId": userId }] },
    { $pull: { residents: { userId }, contacts: { userId } } },
  );
  await blankAnswersWith(tx, userId, [
    ...new Set(erasedContacts.flatMap(({ id }) => id ?? [])),
  ]);
  await tx.unschedule({ kind: JOB_KIND, key: userId });
}

/**
 * Erases an e-mail address from all contact lists and requests for a partner. Owners and tenants who have a name and
 * have not joined stay listed without the address. All other contacts with the address are deleted.
 */
export async function eraseAddress(tx: ResidencyTx, email: string): Promise<void> {
  await eraseDetailsWithEmail(tx, email);
  const contactDocs = await contacts(tx).find({ email }).toArray();
  await contacts(tx).deleteMany({ email });
  await residencies(tx).updateMany(
    { "partnerRequest.email": email },
    { $set: { partnerRequest: null }, $inc: { version: 1 } },
  );
  await retirementSnapshots(tx).updateMany(
    { "contacts.email": email },
    { $pull: { contacts: { email } } },
  );
  for (const contact of contactDocs) {
    const payerContact = toPayerRecord(contact, tx.now);
    if (payerContact) await savePayerRecord(tx, payerContact);
    else await keepErasedStays(tx, contact);
  }
  await eraseFormerStays(tx, { email });
}

/**
 * Finishes the erasure when a manager deletes the contact of a person whose account was already deleted. The contact's
 * first and last day are copied to the person's ended residency, which stores no name, so that past fees can still be
 * calculated.
 */
export async function erasePayerRecord(
  tx: ResidencyTx,
  { id, userId, formerLogin, from = null, to = null, relation }: ContactDoc,
): Promise<void> {
  const { residency } = formerLogin ?? {};
  await blankAnswersWith(tx, residency?.userId ?? newId(), id ? [id] : []);
  // Nothing is copied if the person has joined again with a new account, because they then have a new residency.
  if (!residency || userId !== null) return;
  await residencies(tx).updateOne(
    { _id: residency.id },
    {
      $set: {
        isContinued: false,
        from,
        to,
        ...(relation && { relation }),
        updatedAt: tx.now,
      },
      $inc: { version: 1 },
    },
  );
}

/**
 * Handles the event `user.deleted`, which doesn't contain the user's name. An owner or tenant must stay on the contact
 * list by name to be charged fees, so their erasure waits until the iam service sends the name, or until a timer
 * expires. Other users are erased at once.
 */
export async function eraseOrAwaitName(tx: ResidencyTx, userId: string): Promise<void> {
  const liveFilter = { userId, live: { $exists: true } };
  const liveResidencies = await residencies(tx).find(liveFilter).toArray();
  if (!liveResidencies.some(isCurrentPayer)) return eraseDeletedUser(tx, userId);
  const dueAt = later(tx.now, WAIT_FOR_NAME_MS);
  await tx.schedule({ kind: JOB_KIND, key: userId, data: { userId }, dueAt });
}

export const eraseWithoutNameJob: JobKind<"residency", { userId: string }> = {
  kind: JOB_KIND,
  run:
    async ({ data: { userId } }) =>
    (tx) =>
      eraseDeletedUser(tx, userId),
  ...untilDone,
};
