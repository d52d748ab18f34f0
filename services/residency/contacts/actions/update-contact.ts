import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { checkPhone } from "#shared/formats/phone";
import type { Finding } from "#shared/tables/findings";
import { placesOf } from "../../buildings/places.ts";
import { ContactEmptyError, SuccessorUnclearError } from "../../errors.ts";
import { publishListUpdated } from "../../events.ts";
import { contacts, findManagedContact } from "../../repository.ts";
import { checkOrder } from "../../residencies/stay.ts";
import {
  type ContactDoc,
  type ContactFields,
  contactKey,
  refuseTwin,
  stayOf,
  viewContact,
} from "../contacts.ts";
import {
  chooseContactDetails,
  correctContact,
  isTypedOver,
  warnOfSale,
} from "../correct-contact.ts";
import { offerJob } from "../offers.ts";

/** @returns a warning if the change counts as a sale without saying so @throws SuccessorUnclearError */
function checkPerson(
  old: ContactDoc,
  changes: Partial<ContactFields>,
  isSamePerson: boolean | undefined,
): Finding | undefined {
  const name = changes.name ?? "";
  if (isTypedOver(old, changes))
    return isSamePerson === undefined ? warnOfSale(old.name ?? "", name) : undefined;
  const last = old.predecessors?.at(-1);
  // Sending a change again with `isSamePerson` does not undo its sale, so the sender is warned again.
  if (last && name === old.name && changes.from === last.replacedFrom)
    return isSamePerson ? warnOfSale(last.name, name) : undefined;
  if (isSamePerson === false) throw new SuccessorUnclearError();
  return undefined;
}

export const updateContact = implement(
  "residency.updateContact",
  async ({ params, actor, store }) => {
    const { id, isSamePerson, ...changes } = params;
    if (changes.phone) await checkPhone(changes.phone);
    const { buildingId, ...known } = await findManagedContact(
      contacts(store.db),
      id,
      actor,
    );
    // The last day may have passed: a move-out is often reported late.
    if ("from" in changes || "to" in changes)
      checkOrder(stayOf({ ...known, ...changes }));
    return store.inTransaction(async (tx) => {
      const list = contacts(tx);
      const old = await findManagedContact(list, id, actor);
      const fields = { ...chooseContactDetails(old, changes, isSamePerson), ...changes };
      const next = correctContact(old, fields, { now: tx.now, newId, isSamePerson });
      const warning = checkPerson(old, changes, isSamePerson);
      if (next.email === null && !next.name) throw new ContactEmptyError();
      // The record of a deleted login may have a key of its own, beside a namesake.
      if (contactKey(next) !== contactKey(old)) next._id = contactKey(next);
      const isOtherAddress = next.email !== old.email;
      // Links sent to the old address become invalid. For somebody who was removed, the new address counts as a new
      // entry.
      if (isOtherAddress) {
        delete next.invitation;
        next.listedAt ??= old.createdAt;
        next.createdAt = tx.now;
        next.vouchedBy = actor.userId;
      }
      await list.deleteOne({ _id: old._id });
      await list.insertOne(next).catch(refuseTwin);
      publishListUpdated(tx, buildingId, actor.userId, { changed: 1 });
      if (isOtherAddress && next.email !== null)
        await tx.schedule(offerJob(buildingId, tx.now));
      return {
        ...viewContact(next, (await placesOf(tx, [next]))(next)),
        ...(warning && { warnings: [{ path: "/name", ...warning }] }),
      };
    });
  },
);
