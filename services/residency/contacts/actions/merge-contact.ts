import type { Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { loadPlaceNames } from "../../buildings/place-names.ts";
import { ContactClaimedError, MergeImpossibleError } from "../../errors.ts";
import { publishContactListUpdated } from "../../events.ts";
import { getConfirmedFirstDay, type ResidencyDoc } from "../../model.ts";
import { contacts, findManagedContact, residencies } from "../../repository.ts";
import { changeStay } from "../../residencies/change-stay.ts";
import { checkDayOrder } from "../../residencies/stay.ts";
import { JOINED_STATUS_FILTER } from "../../residencies/view-person.ts";
import {
  type ContactDoc,
  contactKey,
  getRecordId,
  rethrowDuplicateContact,
  viewContact,
} from "../contacts.ts";
import { hasOwnFirstDay } from "../first-day.ts";

/**
 * Loads the other entry of the contact's unit, which has a residency, a contact, or both.
 * @throws NotFoundError
 */
async function loadOtherEntry(
  tx: Tx<"residency">,
  { _id, unitId }: ContactDoc,
  otherId: string,
): Promise<{ residency: ResidencyDoc | undefined; duplicate: ContactDoc | undefined }> {
  const others = await contacts(tx)
    .find({ unitId, _id: { $ne: _id } })
    .toArray();
  const residents = await residencies(tx)
    .find({ unitId, status: JOINED_STATUS_FILTER })
    .toArray();
  const namedContact = others.find(({ id }) => id === otherId);
  const residency = residents.find(
    (doc) => doc._id === otherId || doc.userId === namedContact?.userId,
  );
  const duplicate =
    namedContact ?? others.find(({ userId }) => userId === residency?.userId);
  if (!residency && !duplicate) throw new NotFoundError("The other entry");
  return { residency, duplicate };
}

/** Returns the contact with the details that only the duplicate has. An address comes with its approval and invitation. */
function absorb(contact: ContactDoc, duplicate: ContactDoc): ContactDoc {
  if (duplicate.predecessors?.length || duplicate.formerLogin)
    throw new MergeImpossibleError();
  const { email, vouchedBy, invitation, createdAt, broughtBy, isBringerRevoked } =
    duplicate;
  const name = contact.name ?? duplicate.name ?? null;
  const names = [contact.formerNames, duplicate.formerNames, duplicate.name].flat();
  return {
    ...(broughtBy && { broughtBy }),
    ...(isBringerRevoked && { isBringerRevoked }),
    ...contact,
    name,
    phone: contact.phone ?? duplicate.phone ?? null,
    formerNames: names.flatMap((other) => (other && other !== name ? other : [])),
    ...(contact.email === null &&
      email !== null && {
        _id: contactKey(duplicate),
        email,
        createdAt,
        listedAt: contact.listedAt ?? contact.createdAt,
        ...(vouchedBy !== undefined && { vouchedBy }),
        ...(invitation && { invitation }),
      }),
  };
}

/** Returns the merged entry's first day if it was entered for this person in one of the two entries, or else null. */
function findConfirmedDay(
  from: string | null,
  contactDocs: (ContactDoc | undefined)[],
  residency: ResidencyDoc | undefined,
): string | null {
  const isConfirmed =
    (residency && getConfirmedFirstDay(residency) === from) ||
    contactDocs.some((contact) => contact?.from === from && hasOwnFirstDay(contact));
  return isConfirmed ? from : null;
}

/**
 * Merges two entries of a unit that are one person. It changes no balance: payer accounts are linked, and issued fees
 * are corrected, by billing's own routes.
 */
export const mergeContact = implement(
  "residency.mergeContact",
  ({ params: { id, otherId }, actor, store }) =>
    store.inTransaction(async (tx) => {
      const contact = await findManagedContact(contacts(tx), id, actor);
      if (contact.userId !== null) throw new ContactClaimedError();
      const { residency, duplicate } = await loadOtherEntry(tx, contact, otherId);
      const other = residency ?? duplicate;
      const details = {
        relation: contact.relation ?? "tenant",
        from: contact.from ?? other?.from ?? null,
        // The earlier last day counts, so that a merge never undoes a move-out.
        to: [contact.to, other?.to].filter(Boolean).sort()[0] ?? null,
      };
      checkDayOrder(details);
      const confirmedFrom = findConfirmedDay(
        details.from,
        [contact, duplicate],
        residency,
      );
      const merged: ContactDoc = {
        ...(duplicate ? absorb(contact, duplicate) : contact),
        ...details,
        isFirstDayOwn: confirmedFrom !== null,
        userId: residency?.userId ?? null,
      };
      await contacts(tx).deleteMany({
        _id: { $in: [contact._id, (duplicate ?? contact)._id] },
      });
      await contacts(tx).insertOne(merged).catch(rethrowDuplicateContact);
      if (residency) {
        const contactId = getRecordId(merged) ?? id;
        const changes = { ...details, confirmedFrom };
        await changeStay(tx, { ...residency, contactId }, changes, actor.userId);
      }
      publishContactListUpdated(tx, contact.buildingId, actor.userId, {
        changed: 1,
        removed: duplicate ? 1 : 0,
      });
      return viewContact(merged, (await loadPlaceNames(tx, [merged]))(merged));
    }),
);
