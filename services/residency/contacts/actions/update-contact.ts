import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { checkPhone } from "#shared/formats/phone";
import type { Finding } from "#shared/tables/findings";
import { loadPlaceNames } from "../../buildings/place-names.ts";
import { ContactEmptyError, SuccessorUnclearError } from "../../errors.ts";
import { publishContactListUpdated } from "../../events.ts";
import { contacts, findManagedContact } from "../../repository.ts";
import { checkDayOrder } from "../../residencies/stay.ts";
import {
  type ContactDoc,
  type ContactFields,
  contactKey,
  rethrowDuplicateContact,
  toStay,
  viewContact,
} from "../contacts.ts";
import {
  applyContactChanges,
  buildSaleWarning,
  chooseContactDetails,
  mayBeNewPerson,
} from "../correct-contact.ts";
import { buildOfferJob } from "../offers.ts";

/**
 * Checks whether the changes replace the contact's person with another, as happens when a unit is sold. For a contact
 * without a user account, another name with a later first day is treated as such a sale.
 * @returns a warning if the changes are treated as a sale although the request has not confirmed that
 * @throws SuccessorUnclearError if `isSamePerson` is false, but the changes don't have the form of a sale
 */
function checkChangeOfPerson(
  oldContact: ContactDoc,
  changes: Partial<ContactFields>,
  isSamePerson: boolean | undefined,
): Finding | undefined {
  const name = changes.name ?? "";
  if (mayBeNewPerson(oldContact, changes))
    return isSamePerson === undefined
      ? buildSaleWarning(oldContact.name ?? "", name)
      : undefined;
  const predecessor = oldContact.predecessors?.at(-1);
  // The contact already has this name and first day, because an earlier request replaced the seller with the buyer.
  // Resending it with `isSamePerson: true` does not undo the replacement, so the caller gets the warning again.
  if (
    predecessor &&
    name === oldContact.name &&
    changes.from === predecessor.replacedFrom
  )
    return isSamePerson ? buildSaleWarning(predecessor.name, name) : undefined;
  if (isSamePerson === false) throw new SuccessorUnclearError();
  return undefined;
}

export const updateContact = implement(
  "residency.updateContact",
  async ({ params, actor, store }) => {
    const { id, isSamePerson, ...changes } = params;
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
      const fields = {
        ...chooseContactDetails(oldContact, changes, isSamePerson),
        ...changes,
      };
      const updatedContact = applyContactChanges(oldContact, fields, {
        now: tx.now,
        newId,
        isSamePerson,
      });
      const warning = checkChangeOfPerson(oldContact, changes, isSamePerson);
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
      publishContactListUpdated(tx, buildingId, actor.userId, { changed: 1 });
      if (hasNewAddress && updatedContact.email !== null)
        await tx.schedule(buildOfferJob(buildingId, tx.now));
      return {
        ...viewContact(
          updatedContact,
          (await loadPlaceNames(tx, [updatedContact]))(updatedContact),
        ),
        ...(warning && { warnings: [{ path: "/name", ...warning }] }),
      };
    });
  },
);
