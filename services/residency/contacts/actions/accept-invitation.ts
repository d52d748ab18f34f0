import type { Tx } from "#backbone";
import { implement } from "#shared/domain/implement";
import { loadResidencyView } from "../../buildings/place-names.ts";
import type { ResidencyDoc } from "../../model.ts";
import { contacts, loadTimeZone } from "../../repository.ts";
import {
  approveByContact,
  findLastRemovalTime,
  prepareJoinRequest,
} from "../../residencies/claims.ts";
import { loadUnit } from "../../residencies/decide.ts";
import { hasEnded } from "../../residencies/stay.ts";
import { type ContactDoc, toStay } from "../contacts.ts";
import { isUnexpired } from "../invitations.ts";

/** Returns the residency that the contact's invitation gives the user, or null if the invitation is not valid for them. */
async function joinByInvitation(
  tx: Tx<"residency">,
  contact: ContactDoc,
  userId: string,
): Promise<ResidencyDoc | null> {
  const { invitation, unitId } = contact;
  if (
    !invitation ||
    (contact.userId ?? userId) !== userId ||
    !isUnexpired(invitation, tx.now) ||
    invitation.sentAt <= (await findLastRemovalTime(tx, userId, unitId))
  )
    return null;
  const unit = await loadUnit(tx, unitId);
  const joinRequest = { userId, unit, relation: contact.relation ?? undefined };
  const request = await prepareJoinRequest(tx, joinRequest);
  const { existingResidency } = request;
  // A user who has already joined keeps their residency as it is. A former resident can't reuse the invitation,
  // because moving out deletes the contact together with its invitation.
  return existingResidency && existingResidency.status !== "pending"
    ? existingResidency
    : approveByContact(tx, { ...joinRequest, ...request, contact });
}

/**
 * Gives the user a residency in the unit that they were invited to. The calling service (iam) has already checked that
 * the invited address is the user's. A repeated request returns the same residency.
 * The address's other invitations to the building are accepted too, so that an owner of two units has one payer account.
 */
export const acceptInvitation = implement(
  "residency.acceptInvitation",
  ({ params: { id, userId }, store }) =>
    store.inTransaction(async (tx) => {
      const contact = await contacts(tx).findOne({ "invitation.id": id });
      const residency = contact && (await joinByInvitation(tx, contact, userId));
      if (!residency) return { residency: null };
      const { email, buildingId } = contact;
      const timeZone = await loadTimeZone(tx, residency);
      for (const other of await contacts(tx)
        .find({ email, buildingId, userId: null })
        .toArray())
        if (!hasEnded(toStay(other), timeZone, tx.now))
          await joinByInvitation(tx, other, userId);
      return { residency: await loadResidencyView(tx, residency) };
    }),
);
