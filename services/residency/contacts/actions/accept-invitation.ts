import { implement } from "#shared/domain/implement";
import { loadResidencyView } from "../../buildings/place-names.ts";
import { contacts } from "../../repository.ts";
import {
  approveByContact,
  findLastRemovalTime,
  prepareJoinRequest,
} from "../../residencies/claims.ts";
import { loadUnit } from "../../residencies/decide.ts";
import { isUnexpired } from "../invitations.ts";

/**
 * Gives the user a residency in the unit that they were invited to. The calling service (iam) has already checked that
 * the invited address is the user's. A repeated request returns the same residency.
 */
export const acceptInvitation = implement(
  "residency.acceptInvitation",
  ({ params, store }) =>
    store.inTransaction(async (tx) => {
      const { id, userId } = params;
      const contact = await contacts(tx).findOne({ "invitation.id": id });
      const isTakenByOtherUser = contact?.userId != null && contact.userId !== userId;
      if (
        !contact?.invitation ||
        isTakenByOtherUser ||
        !isUnexpired(contact.invitation, tx.now)
      )
        return { residency: null };
      if (
        contact.invitation.sentAt <=
        (await findLastRemovalTime(tx, userId, contact.unitId))
      )
        return { residency: null };
      const unit = await loadUnit(tx, contact.unitId);
      const joinRequest = { userId, unit, relation: contact.relation ?? undefined };
      const { existingResidency, requestedResidency } = await prepareJoinRequest(
        tx,
        joinRequest,
      );
      const hasJoined =
        existingResidency !== null && existingResidency.status !== "pending";
      // A user who has already joined keeps their residency as it is. A former resident can't reuse the invitation,
      // because moving out deletes the contact together with its invitation.
      const residency = hasJoined
        ? existingResidency
        : await approveByContact(tx, {
            ...joinRequest,
            existingResidency,
            requestedResidency,
            contact,
          });
      return { residency: await loadResidencyView(tx, residency) };
    }),
);
