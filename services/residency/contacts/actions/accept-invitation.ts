import { implement } from "#shared/domain/implement";
import { showResidency } from "../../buildings/places.ts";
import { contacts } from "../../repository.ts";
import { askedFor, enterByContact, sentAwayAt } from "../../residencies/claims.ts";
import { unitOf } from "../../residencies/decide.ts";
import { isOpen } from "../invitations.ts";

/** iam has verified that the address belongs to the user. A repeated request finds the result of the first. */
export const acceptInvitation = implement(
  "residency.acceptInvitation",
  ({ params, store }) =>
    store.inTransaction(async (tx) => {
      const { id, userId } = params;
      const contact = await contacts(tx).findOne({ "invitation.id": id });
      const isTaken = contact?.userId != null && contact.userId !== userId;
      if (!contact?.invitation || isTaken || !isOpen(contact.invitation, tx.now))
        return { residency: null };
      if (contact.invitation.sentAt <= (await sentAwayAt(tx, userId, contact.unitId)))
        return { residency: null };
      const unit = await unitOf(tx, contact.unitId);
      const claim = { userId, unit, relation: contact.relation ?? undefined };
      const { old, asked } = await askedFor(tx, claim);
      const isIn = old !== null && old.status !== "pending";
      // Moving out removes the person from the contact list, so this is the first request, or there is nothing to do.
      const residency = isIn
        ? old
        : await enterByContact(tx, { ...claim, old, asked, contact });
      return { residency: await showResidency(tx, residency) };
    }),
);
