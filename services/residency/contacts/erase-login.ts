/**
 * Handles a deleted user account: ends its residencies and erases its personal data. Owners and tenants stay on the
 * contact list by name, because they still owe fees.
 */
import { type JobKind, type Tx, untilDone } from "#backbone";
import { later, MINUTE_MS, newId } from "#backbone/basics";
import { blankAnswersWith } from "#backbone/support";
import { loadPlaceNames } from "../buildings/place-names.ts";
import { publishUnverified } from "../events.ts";
import { ACCOUNT_DELETED, changeStatus, type ResidencyDoc } from "../model.ts";
import { contacts, removals, residencies, saveResidency } from "../repository.ts";
import { type Account, findMatchingContact } from "../residencies/occupants.ts";
import { type ContactDoc, deriveContactId } from "./contacts.ts";
import { buildPayerRecord, isCurrentPayer, toPayerRecord } from "./payer-records.ts";

type ResidencyTx = Tx<"residency">;

const JOB_KIND = "erase-login";
/**
 * How long to wait for the iam service to send a deleted user's name. The name normally arrives within seconds, but a
 * node of release 1.1.0 never sends it.
 */
const WAIT_FOR_NAME_MS = 10 * MINUTE_MS;

async function savePayerRecord(tx: ResidencyTx, record: ContactDoc): Promise<void> {
  const {
    buildingId,
    unitId,
    id: contactId = deriveContactId(record._id),
    formerLogin,
  } = record;
  const sameKeyContact = await contacts(tx).findOne({ _id: record._id });
  await contacts(tx).insertOne(
    sameKeyContact ? { ...record, _id: `${record._id} ${contactId}` } : record,
  );
  const { unitName } = (await loadPlaceNames(tx, [record]))(record);
  const residencyId = formerLogin?.residency?.id ?? null;
  tx.publish(
    "contact.login_deleted",
    { contactId, buildingId, unitId, unitName, residencyId },
    { aggregateId: contactId },
  );
}

async function endResidency(tx: ResidencyTx, old: ResidencyDoc): Promise<void> {
  const to = old.status === "pending" ? "rejected" : "ended";
  const next = {
    ...changeStatus(old, to, { actorId: old.userId, reason: ACCOUNT_DELETED }, tx.now),
    ...(isCurrentPayer(old) && { isContinued: true }),
  };
  await saveResidency(tx, next, old);
  await publishUnverified(tx, next, to);
}

/**
 * Ends a deleted user's residencies and deletes their contacts. An owner or tenant gets a contact without an account
 * instead. It is safe to run more than once, and before or after `eraseOrAwaitName`.
 */
export async function eraseDeletedUser(
  tx: ResidencyTx,
  userId: string,
  account?: Account,
): Promise<void> {
  const userResidencies = await residencies(tx)
    .find({ userId }, { sort: { _id: -1 } })
    .toArray();
  const erasedContacts = await contacts(tx).find({ userId }).toArray();
  for (const residency of userResidencies) {
    const unitContacts = await contacts(tx).find({ unitId: residency.unitId }).toArray();
    // Looks for the user's contact in this unit. An unverified claim has no contact, and the contacts that an earlier
    // run of this function has created are skipped.
    const canHaveContact =
      residency.method !== null && residency.isContinued === undefined;
    const candidates = unitContacts.filter(
      ({ formerLogin }) => formerLogin?.residency?.userId !== userId,
    );
    const entry = canHaveContact
      ? findMatchingContact(candidates, residency, account)
      : undefined;
    if (entry) {
      erasedContacts.push(entry);
      await contacts(tx).deleteOne({ _id: entry._id });
    }
    if (isCurrentPayer(residency))
      await savePayerRecord(tx, buildPayerRecord(residency, entry, account, tx.now));
    if (residency.live !== undefined) await endResidency(tx, residency);
  }
  await contacts(tx).deleteMany({ userId });
  await removals(tx).updateMany(
    { "residents.userId": userId },
    { $pull: { residents: { userId }, contacts: { userId } } },
  );
  await blankAnswersWith(tx, userId, [
    ...new Set(erasedContacts.flatMap(({ id }) => id ?? [])),
  ]);
  await tx.unschedule({ kind: JOB_KIND, key: userId });
}

/**
 * Erases an e-mail address from all contact lists. Owners and tenants who have a name and have not joined stay listed
 * without the address. All other contacts with the address are deleted.
 */
export async function eraseAddress(tx: ResidencyTx, email: string): Promise<void> {
  const contactDocs = await contacts(tx).find({ email }).toArray();
  await contacts(tx).deleteMany({ email });
  await removals(tx).updateMany(
    { "contacts.email": email },
    { $pull: { contacts: { email } } },
  );
  for (const entry of contactDocs) {
    const record = toPayerRecord(entry, tx.now);
    if (record) await savePayerRecord(tx, record);
  }
}

/**
 * Call it when a manager deletes the contact of a person whose account was deleted. The contact's dates are copied to
 * the person's ended residency, which stores no name, so that past fees stay correct.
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
