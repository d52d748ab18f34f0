import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { checkPhone } from "#shared/formats/phone";
import { loadPlaceNames } from "../../buildings/place-names.ts";
import {
  ContactEmptyError,
  SaleConfirmedError,
  SamePersonUnclearError,
  SuccessorUnclearError,
} from "../../errors.ts";
import { publishContactListUpdated } from "../../events.ts";
import { askAboutHousehold } from "../../leaving/household.ts";
import { contacts, findManagedContact, residencies } from "../../repository.ts";
import { checkDayOrder } from "../../residencies/stay.ts";
import { JOINED_STATUS_FILTER } from "../../residencies/view-person.ts";
import { dismissQuestion } from "../../sales/questions.ts";
import {
  type ContactDoc,
  type ContactFields,
  contactKey,
  getRecordId,
  type Predecessor,
  rethrowDuplicateContact,
  toStay,
  viewContact,
} from "../contacts.ts";
import {
  applyContactChanges,
  confirmPredecessor,
  findReplacedPerson,
  listInheritedDetails,
  mayBeNewPerson,
} from "../correct-contact.ts";
import { trackFirstDay } from "../first-day.ts";
import { buildOfferJob } from "../offers.ts";

/** Returns whether somebody lives in the unit as this contact, also if they have joined with a code. */
const hasJoined = async (tx: Tx<"residency">, contact: ContactDoc): Promise<boolean> =>
  contact.userId !== null ||
  (await residencies(tx).countDocuments({
    unitId: contact.unitId,
    status: JOINED_STATUS_FILTER,
    contactId: getRecordId(contact) ?? "",
  })) > 0;

/** Returns whether the change gives a person a last day. That of somebody who has joined is in their residency. */
const isMoveOut = async (
  tx: Tx<"residency">,
  before: ContactDoc,
  after: ContactDoc,
): Promise<boolean> => !before.to && !!after.to && !(await hasJoined(tx, after));

/**
 * Applies the changes of a request that says whether the contact's last change of person was a sale.
 * @throws SaleConfirmedError
 */
function answerAgain(
  contact: ContactDoc,
  predecessor: Predecessor,
  changes: Partial<ContactFields>,
  isSamePerson: boolean,
): ContactDoc {
  if (predecessor.isConfirmed && isSamePerson) throw new SaleConfirmedError();
  const confirmed = predecessor.isConfirmed
    ? contact
    : confirmPredecessor(contact, predecessor, isSamePerson);
  // A sale that is sent again must not bring back the seller's e-mail address or phone number.
  const updatedContact = { ...confirmed, ...changes };
  for (const field of listInheritedDetails(updatedContact))
    updatedContact[field] = confirmed[field] ?? null;
  return updatedContact;
}

/**
 * Returns the contact with the changes applied. `isSamePerson` refers to the new name and first day. If the request
 * changes neither, it refers to the contact's last change of person.
 * @throws SamePersonUnclearError if the changes may be a sale or a correction, and the request doesn't say which
 * @throws SuccessorUnclearError, SaleConfirmedError if `isSamePerson` can't apply
 */
async function reviseContact(
  tx: Tx<"residency">,
  contact: ContactDoc,
  changes: Partial<ContactFields>,
  isSamePerson: boolean | undefined,
): Promise<ContactDoc> {
  const { name = contact.name, from = contact.from } = changes;
  const predecessor = findReplacedPerson(contact);
  if (
    predecessor &&
    name === contact.name &&
    from === contact.from &&
    isSamePerson !== undefined
  )
    return answerAgain(contact, predecessor, changes, isSamePerson);
  const mayBeSale = mayBeNewPerson(contact, changes);
  if (mayBeSale && isSamePerson === undefined) throw new SamePersonUnclearError();
  if (isSamePerson === false && (!mayBeSale || (await hasJoined(tx, contact))))
    throw new SuccessorUnclearError();
  const updatedContact = applyContactChanges(contact, changes, {
    now: tx.now,
    newId,
    isSamePerson,
  });
  // A manager who enters the previous person's address or number by hand knows that the two share it.
  if (
    listInheritedDetails(updatedContact).some(
      (field) => updatedContact[field] !== contact[field],
    )
  )
    await dismissQuestion(tx, "shared_details", updatedContact);
  return updatedContact;
}

export const updateContact = implement(
  "residency.updateContact",
  async ({ params, actor, store }) => {
    const { id, isSamePerson, answeredFor, ...changes } = params;
    if (changes.phone) await checkPhone(changes.phone);
    const { buildingId, ...storedContact } = await findManagedContact(
      contacts(store.db),
      id,
      actor,
    );
    // Checks only that the last day in the unit is not before the first. The last day may be in the past, because a
    // move-out is often reported late.
    if ("from" in changes || "to" in changes)
      checkDayOrder(toStay({ ...storedContact, ...changes }));
    return store.inTransaction(async (tx) => {
      const collection = contacts(tx);
      const oldContact = await findManagedContact(collection, id, actor);
      const updatedContact = trackFirstDay(
        oldContact,
        await reviseContact(tx, oldContact, changes, isSamePerson),
        isSamePerson,
      );
      const { to: oldLastDay, formerLastDays = [] } = oldContact;
      if (oldLastDay && updatedContact.to !== oldLastDay)
        updatedContact.formerLastDays = [...formerLastDays, oldLastDay];
      if (updatedContact.email === null && !updatedContact.name)
        throw new ContactEmptyError();
      // The `_id` is derived from the e-mail address or name. It is recomputed only if that key changes, because a
      // stored `_id` may have a suffix that separates two people with the same name.
      if (contactKey(updatedContact) !== contactKey(oldContact))
        updatedContact._id = contactKey(updatedContact);
      const hasNewAddress = updatedContact.email !== oldContact.email;
      // A new e-mail address invalidates the invitation that was sent to the old one. It also resets `createdAt`,
      // because a person whom a manager has removed can rejoin only through a contact created after the removal.
      if (hasNewAddress) {
        delete updatedContact.invitation;
        updatedContact.listedAt ??= oldContact.createdAt;
        updatedContact.createdAt = tx.now;
        updatedContact.vouchedBy = actor.userId;
      }
      await collection.deleteOne({ _id: oldContact._id });
      await collection.insertOne(updatedContact).catch(rethrowDuplicateContact);
      if (await isMoveOut(tx, oldContact, updatedContact))
        await askAboutHousehold(tx, updatedContact, actor, answeredFor);
      publishContactListUpdated(tx, buildingId, actor.userId, { changed: 1 });
      if (hasNewAddress && updatedContact.email !== null)
        await tx.schedule(buildOfferJob(buildingId, tx.now));
      return viewContact(
        updatedContact,
        (await loadPlaceNames(tx, [updatedContact]))(updatedContact),
      );
    });
  },
);
