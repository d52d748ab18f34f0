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
 * Checks whether the changes replace the contact with another person, as happens when a unit is sold.
 * @returns a warning if the changes are treated as a sale although the request does not say so
 * @throws SuccessorUnclearError if `isSamePerson` is false, but the changes can't mean another person
 */
function checkChangeOfPerson(
  old: ContactDoc,
  changes: Partial<ContactFields>,
  isSamePerson: boolean | undefined,
): Finding | undefined {
  const name = changes.name ?? "";
  if (mayBeNewPerson(old, changes))
    return isSamePerson === undefined
      ? buildSaleWarning(old.name ?? "", name)
      : undefined;
  const predecessor = old.predecessors?.at(-1);
  // The request repeats a change that was already treated as a sale. Adding `isSamePerson: true` now does not undo that
  // sale, so the caller gets the warning again.
  if (predecessor && name === old.name && changes.from === predecessor.replacedFrom)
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
    // Checks only the order of the two days. The last day may be in the past, because a move-out is often reported
    // late.
    if ("from" in changes || "to" in changes)
      checkDayOrder(toStay({ ...storedContact, ...changes }));
    return store.inTransaction(async (tx) => {
      const collection = contacts(tx);
      const old = await findManagedContact(collection, id, actor);
      const fields = { ...chooseContactDetails(old, changes, isSamePerson), ...changes };
      const next = applyContactChanges(old, fields, { now: tx.now, newId, isSamePerson });
      const warning = checkChangeOfPerson(old, changes, isSamePerson);
      if (next.email === null && !next.name) throw new ContactEmptyError();
      // Keeps the `_id` unless the key changes, because a stored `_id` may have a suffix that separates two people with
      // the same name.
      if (contactKey(next) !== contactKey(old)) next._id = contactKey(next);
      const hasNewAddress = next.email !== old.email;
      // A new address invalidates the invitation that was sent to the old one. It also resets `createdAt`, so that a
      // person whom a manager removed earlier can join again with this contact.
      if (hasNewAddress) {
        delete next.invitation;
        next.listedAt ??= old.createdAt;
        next.createdAt = tx.now;
        next.vouchedBy = actor.userId;
      }
      await collection.deleteOne({ _id: old._id });
      await collection.insertOne(next).catch(rethrowDuplicateContact);
      publishContactListUpdated(tx, buildingId, actor.userId, { changed: 1 });
      if (hasNewAddress && next.email !== null)
        await tx.schedule(buildOfferJob(buildingId, tx.now));
      return {
        ...viewContact(next, (await loadPlaceNames(tx, [next]))(next)),
        ...(warning && { warnings: [{ path: "/name", ...warning }] }),
      };
    });
  },
);
